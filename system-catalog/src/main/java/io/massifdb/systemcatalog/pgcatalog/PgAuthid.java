package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.SystemContext;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.function.Supplier;

/// `pg_catalog.pg_authid`: the roles with their password verifiers. As in PostgreSQL only a
/// superuser sees them.
public final class PgAuthid extends ListedTable {
  public PgAuthid() {
    super("pg_authid");
  }

  static void requireSuperuser(String table, SystemContext context) {
    boolean allowed =
        context
            .rights()
            .catalog()
            .role(context.currentUser())
            .map(RoleDescriptor::superuser)
            .orElse(false);
    if (!allowed) {
      throw Rights.denied("table", table);
    }
  }

  @Override
  public void requireReader(Supplier<SystemContext> context) {
    requireSuperuser(name(), context.get());
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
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
