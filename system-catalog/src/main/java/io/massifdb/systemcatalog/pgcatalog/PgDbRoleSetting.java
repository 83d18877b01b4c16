package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.DefaultSetting;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// `pg_catalog.pg_db_role_setting`: the session defaults of all databases and roles.
public final class PgDbRoleSetting extends ListedTable {
  public PgDbRoleSetting() {
    super("pg_db_role_setting");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (DatabaseDescriptor each : database.catalog().databases()) {
      add(rows, 0, each.settings(), it -> text(it, each, database));
    }
    for (RoleDescriptor role : database.catalog().roles()) {
      add(rows, role.id(), role.settings(), it -> text(it, role, database));
    }
  }

  /// Returns the role's defaults for all databases, for `pg_roles.rolconfig`.
  static @Nullable ArrayValue everywhere(RoleDescriptor role, DatabaseView database) {
    List<String> texts =
        role.settings().stream()
            .filter(it -> it.databaseId() == 0)
            .map(it -> text(it, role, database))
            .toList();
    return texts.isEmpty() ? null : ArrayValue.of(SqlType.TEXT, texts);
  }

  private static String text(DefaultSetting setting, Descriptor holder, DatabaseView database) {
    return setting.name() + "=" + database.shown(holder, setting.value());
  }

  private static void add(
      RowSet rows,
      long roleId,
      List<DefaultSetting> settings,
      Function<DefaultSetting, String> text) {
    Map<Long, List<String>> byDatabase =
        settings.stream()
            .collect(
                Collectors.groupingBy(
                    DefaultSetting::databaseId,
                    LinkedHashMap::new,
                    Collectors.mapping(text, Collectors.toList())));
    byDatabase.forEach((databaseId, texts) ->
        rows.add()
            .set("setdatabase", databaseId)
            .set("setrole", roleId)
            .set("setconfig", ArrayValue.of(SqlType.TEXT, texts)));
  }
}
