package io.massifdb.systemcatalog.informationschema;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.grant.Membership;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// `information_schema.applicable_roles`, the memberships of the current user's roles, and
/// `administrable_role_authorizations`, those with the admin option.
public final class InformationRoles extends ListedTable {
  private final boolean administrable;

  public InformationRoles(String name, boolean administrable) {
    super(SystemSchemas.INFORMATION_SCHEMA, name);
    this.administrable = administrable;
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (RoleDescriptor member : database.catalog().allRoles()) {
      for (Membership membership : member.memberOf()) {
        boolean shown =
            database.context().rights().has(member.id()) && (membership.admin() || !administrable);
        if (shown) {
          rows.add()
              .set("grantee", member.name())
              .set("role_name", InformationTablePrivileges.name(membership.roleId(), "", database))
              .set("is_grantable", membership.admin() ? "YES" : "NO");
        }
      }
    }
  }
}
