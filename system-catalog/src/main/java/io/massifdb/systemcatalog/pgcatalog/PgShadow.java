package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.SystemContext;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.function.Supplier;

/// `pg_catalog.pg_shadow`: the roles that can log in, with their password verifiers. As in
/// PostgreSQL only a superuser sees them.
public final class PgShadow extends ListedTable {
  public PgShadow() {
    super("pg_shadow");
  }

  @Override
  public void requireReader(Supplier<SystemContext> context) {
    PgAuthid.requireSuperuser(name(), context.get());
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (RoleDescriptor role : database.catalog().roles()) {
      if (role.login()) {
        rows.add()
            .set("usename", role.name())
            .set("usesysid", role.id())
            .set("valuntil", role.validUntil())
            .set("usecreatedb", role.createDatabase())
            .set("usesuper", role.superuser())
            .set("useconfig", PgDbRoleSetting.everywhere(role))
            .set("userepl", role.showsReplication())
            .set("usebypassrls", role.showsBypassRowSecurity())
            .set("passwd", role.scramVerifier());
      }
    }
  }
}
