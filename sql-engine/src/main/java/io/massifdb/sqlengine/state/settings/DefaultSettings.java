package io.massifdb.sqlengine.state.settings;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.DefaultSetting;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.database.Databases;
import io.massifdb.expression.ignored.PostgresSetting;
import io.massifdb.sqlfrontend.tree.Ddl;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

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
    // A stored default can be reset even if its setting no longer exists.
    if (statement.values() != null || !isStored(name, context.catalog())) {
      SettingDefinition.requireKnown(name);
    }
    PostgresSetting.requirePermission(name, context.rights()::isUnrestricted);
    List<String> values = statement.values();
    String value =
        values == null
            ? null
            : values.isEmpty() ? current.apply(name) : SessionSettings.joined(name, values);
    if (value != null && !SettingDefinition.namesUser(name)) {
      var _ =
          definition == null ? PlPgSqlSettings.normalise(name, value) : definition.normalise(value);
    }
    return Databases.set(statement, definition == null ? name : definition.name(), value, context);
  }

  private static boolean isStored(String name, CatalogSnapshot catalog) {
    return Stream.concat(
            catalog.databases().stream().map(DatabaseDescriptor::settings),
            catalog.roles().stream().map(RoleDescriptor::settings))
        .flatMap(List::stream)
        .anyMatch(it -> it.name().equals(name));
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
