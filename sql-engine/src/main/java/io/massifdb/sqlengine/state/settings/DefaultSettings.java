package io.massifdb.sqlengine.state.settings;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.DefaultSetting;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.database.Databases;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.ignored.Ignored;
import io.massifdb.expression.ignored.PostgresSetting;
import io.massifdb.sqlfrontend.tree.Ddl;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/// The default settings that a session gets at login, and the statements that set them. In order of
/// precedence: the client's request, the role in this database, the role, the database.
public final class DefaultSettings {
  private DefaultSettings() {}

  /// @param current gives the value that a parameter has in the session, for FROM CURRENT
  public static SchemaChange alter(
      Ddl.AlterSettings statement, DdlContext context, UnaryOperator<String> current) {
    String name = statement.name();
    if (name == null) {
      return Databases.set(statement, null, null, context);
    }
    SettingDefinition definition = SettingDefinition.find(name);
    if (definition == null && !name.contains(".")) {
      throw new SqlException(
          SqlState.UNDEFINED_OBJECT, "unrecognized configuration parameter \"" + name + "\"");
    }
    List<String> values = statement.values();
    String value =
        values == null
            ? null
            : values.isEmpty() ? current.apply(name) : SessionSettings.joined(name, values);
    if (value != null && definition != null && !SettingDefinition.namesUser(name)) {
      var _ = definition.normalise(value);
    }
    if (!context.rights().isUnrestricted()) {
      PostgresSetting.requireNoReplicaRole(name, value);
    }
    if (PostgresSetting.needsSuperuser(name) && !context.rights().isUnrestricted()) {
      Ignored kind = Ignored.SUPERUSER_SETTING;
      String message = kind.of("parameter", name).subject() + " " + kind.predicate();
      return SchemaChange.of(context.catalog())
          .with(new SchemaChange.Notice("01000", message, kind.reason()));
    }
    return Databases.set(statement, definition == null ? name : definition.name(), value, context);
  }

  /// Returns the defaults of a new session, by name.
  public static Map<String, String> of(CatalogSnapshot catalog, long databaseId, String user) {
    Map<String, String> settings = new LinkedHashMap<>();
    List<DefaultSetting> ofDatabase =
        catalog.database(databaseId).map(DatabaseDescriptor::settings).orElse(List.of());
    List<DefaultSetting> ofRole =
        catalog.role(user).map(RoleDescriptor::settings).orElse(List.of());
    add(ofDatabase, databaseId, settings);
    add(ofRole, 0, settings);
    add(ofRole, databaseId, settings);
    return settings;
  }

  private static void add(
      List<DefaultSetting> from, long databaseId, Map<String, String> settings) {
    for (DefaultSetting setting : from) {
      if (setting.databaseId() == databaseId) {
        settings.put(setting.name(), setting.value());
      }
    }
  }
}
