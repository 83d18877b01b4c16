package io.massifdb.systemcatalog.informationschema;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.grant.Membership;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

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
    Owner owner = database.descriptor().map(DatabaseDescriptor::owner).orElse(Owner.NOBODY);
    if (!administrable && database.context().rights().owns(owner)) {
      rows.add()
          .set("grantee", database.roleName(owner))
          .set("role_name", RoleDescriptor.databaseOwner().name())
          .set("is_grantable", "NO");
    }
    for (RoleDescriptor member : database.catalog().allRoles()) {
      Set<List<Object>> listed = new HashSet<>();
      for (Membership membership : member.memberOf()) {
        boolean shown =
            database.context().rights().has(member.id()) && (membership.admin() || !administrable);
        if (shown && listed.add(List.of(membership.roleId(), membership.admin()))) {
          rows.add()
              .set("grantee", member.name())
              .set("role_name", database.roleName(Owner.ofRole(membership.roleId())))
              .set("is_grantable", membership.admin() ? "YES" : "NO");
        }
      }
    }
  }
}
