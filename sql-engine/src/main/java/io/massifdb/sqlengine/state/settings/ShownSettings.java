package io.massifdb.sqlengine.state.settings;

import io.massifdb.expression.ignored.PostgresSetting;
import io.massifdb.systemcatalog.state.SystemState.Setting;
import java.util.List;

/// The settings as `pg_settings` lists them.
public final class ShownSettings {
  private ShownSettings() {}

  /// Returns all settings with their defaults, ordered by name.
  public static List<Setting> all() {
    return of(new SessionSettings());
  }

  public static List<Setting> of(SessionSettings session) {
    return SettingDefinition.all().stream()
        .map(definition ->
            new Setting(
                definition.name(),
                session.get(definition.name()),
                definition.unit(),
                "Client Connection Defaults",
                definition.description(),
                context(definition),
                definition.shownType(),
                session.defaultValue(definition)))
        .toList();
  }

  private static String context(SettingDefinition definition) {
    if (definition.kind() == SettingDefinition.Kind.FIXED) {
      return definition.fixedContext().shown;
    }
    return PostgresSetting.needsSuperuser(definition.name()) ? "superuser" : "user";
  }
}
