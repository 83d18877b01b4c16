package io.massifdb.sqlengine.settings;

import io.massifdb.sqlfrontend.system.SystemState.Setting;
import java.util.List;

/** The settings as {@code pg_settings} lists them. */
public final class ShownSettings {
  private ShownSettings() {}

  /** With their defaults, in the order of their names. */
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
                definition.kind() == SettingDefinition.Kind.FIXED ? "internal" : "user",
                definition.shownType(),
                definition.defaultValue()))
        .toList();
  }
}
