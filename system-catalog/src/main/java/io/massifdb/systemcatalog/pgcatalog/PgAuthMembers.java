package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.grant.Membership;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// `pg_catalog.pg_auth_members`: which role is a member of which.
public final class PgAuthMembers extends ListedTable {
  public PgAuthMembers() {
    super("pg_auth_members");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {

    for (RoleDescriptor member : database.catalog().allRoles()) {
      for (Membership role : member.memberOf()) {
        rows.add()
            .set("roleid", role.roleId())
            .set("member", member.id())
            .set("grantor", role.grantorId() == 0 ? DatabaseView.BOOTSTRAP_ROLE : role.grantorId())
            .set("admin_option", role.admin());
      }
    }
  }
}
