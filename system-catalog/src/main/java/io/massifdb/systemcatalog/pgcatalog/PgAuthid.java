package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// `pg_catalog.pg_authid`: the roles with their password verifiers. As in PostgreSQL only a
/// superuser sees them.
public final class PgAuthid extends ListedTable {
  public PgAuthid() {
    super("pg_authid");
  }

  static void requireSuperuser(String table, DatabaseView database) {
    boolean allowed =
        database
            .context()
            .rights()
            .catalog()
            .role(database.context().currentUser())
            .map(RoleDescriptor::superuser)
            .orElse(false);
    if (!allowed) {
      throw Rights.denied("table", table);
    }
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    requireSuperuser(name(), database);
    for (RoleDescriptor role : database.catalog().allRoles()) {
      rows.add()
          .set("oid", role.id())
          .set("rolname", role.name())
          .set("rolsuper", role.superuser())
          .set("rolinherit", role.inherit())
          .set("rolcreaterole", role.createRole())
          .set("rolcreatedb", role.createDatabase())
          .set("rolcanlogin", role.login())
          .set("rolreplication", role.showsReplication())
          .set("rolbypassrls", role.showsBypassRowSecurity())
          .set("rolconnlimit", role.connectionLimit())
          .set("rolvaliduntil", role.validUntil())
          .set("rolpassword", role.scramVerifier());
    }
  }
}
