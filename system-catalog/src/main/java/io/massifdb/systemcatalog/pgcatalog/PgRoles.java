package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// `pg_catalog.pg_roles`: the roles, passwords hidden.
public final class PgRoles extends ListedTable {
  public PgRoles() {
    super("pg_roles");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {

    for (RoleDescriptor role : database.catalog().allRoles()) {
      rows.add()
          .set("rolname", role.name())
          .set("rolsuper", role.superuser())
          .set("rolinherit", role.inherit())
          .set("rolcreaterole", role.createRole())
          .set("rolcreatedb", role.createDatabase())
          .set("rolcanlogin", role.login())
          .set("rolreplication", role.showsReplication())
          .set("rolconnlimit", role.connectionLimit())
          .set("rolvaliduntil", role.validUntil())
          .set("rolpassword", "********")
          .set("rolconfig", PgDbRoleSetting.everywhere(role))
          .set("rolbypassrls", role.showsBypassRowSecurity())
          .set("oid", role.id());
    }
  }
}
