package io.massifdb.systemcatalog.informationschema;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.expression.collect.Each;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.List;
import java.util.Locale;

/// `information_schema.table_privileges` and `role_table_grants`: the grants on users' tables that
/// involve the current user's roles.
public final class InformationTablePrivileges extends ListedTable {
  private static final List<String> ALL =
      List.of("insert", "select", "update", "delete", "truncate", "references", "trigger");

  /// Whether grants to PUBLIC are left out.
  private final boolean rolesOnly;

  public InformationTablePrivileges(String name, boolean rolesOnly) {
    super(SystemSchemas.INFORMATION_SCHEMA, name);
    this.rolesOnly = rolesOnly;
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (TableDescriptor table : database.tables()) {
      for (String privilege :
          Each.filter(ALL, it -> Privilege.ownerHas(it, table.properties().privileges()))) {
        add(
            rows,
            database,
            table,
            database.roleName(table.owner()),
            database.roleName(table.owner()),
            privilege,
            true);
      }
      for (Privilege privilege : Privilege.grants(table.properties().privileges())) {
        boolean listed =
            privilege.grantorId() == 0
                && table.owner().isSame(Owner.ofRole(privilege.roleId()), database.catalog());
        if (!listed && privilege.columnId() == 0 && !(rolesOnly && privilege.roleId() == 0)) {
          add(
              rows,
              database,
              table,
              name(privilege.grantorId(), database.roleName(table.owner()), database),
              name(privilege.roleId(), "PUBLIC", database),
              privilege.name(),
              privilege.grantable());
        }
      }
    }
  }

  public static String name(long roleId, String otherwise, DatabaseView database) {
    return roleId == 0
        ? otherwise
        : database.catalog().role(roleId).map(RoleDescriptor::name).orElse("");
  }

  /// Whether the grantee is PUBLIC, or the current user has the rights of the grantor or grantee.
  public static boolean concerns(String grantor, String grantee, DatabaseView database) {
    return grantee.equals("PUBLIC")
        || database.context().rights().owns(Owner.named(grantor))
        || database.context().rights().owns(Owner.named(grantee));
  }

  private static void add(
      RowSet rows,
      DatabaseView database,
      TableDescriptor table,
      String grantor,
      String grantee,
      String privilege,
      boolean grantable) {
    if (!concerns(grantor, grantee, database)) {
      return;
    }
    rows.add()
        .set("grantor", grantor)
        .set("grantee", grantee)
        .set("table_catalog", database.name())
        .set("table_schema", database.schemaName(table.schemaId()))
        .set("table_name", table.name())
        .set("privilege_type", privilege.toUpperCase(Locale.ROOT))
        .set("is_grantable", grantable ? "YES" : "NO")
        .set("with_hierarchy", privilege.equals("select") ? "YES" : "NO");
  }
}
