package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.SystemContext;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemTable;
import java.util.List;
import java.util.function.Supplier;

/// The four tables of roles. `pg_authid` and `pg_shadow` show password verifiers, so only a
/// superuser may read them, as in PostgreSQL. `pg_roles` and `pg_user` hide the verifiers.
public final class PgAuthid extends ListedTable {
  private final boolean onlyLogins;
  private final boolean showsVerifiers;

  private PgAuthid(String name, boolean onlyLogins, boolean showsVerifiers) {
    super(name);
    this.onlyLogins = onlyLogins;
    this.showsVerifiers = showsVerifiers;
  }

  public static List<SystemTable> withViews() {
    return List.of(
        new PgAuthid("pg_authid", false, true),
        new PgAuthid("pg_roles", false, false),
        new PgAuthid("pg_shadow", true, true),
        new PgAuthid("pg_user", true, false));
  }

  private static boolean isSuperuser(SystemContext context) {
    return context
        .rights()
        .catalog()
        .role(context.currentUser())
        .map(RoleDescriptor::superuser)
        .orElse(false);
  }

  @Override
  public void requireReader(Supplier<SystemContext> context) {
    if (showsVerifiers && !isSuperuser(context.get())) {
      throw Rights.denied("table", name());
    }
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (RoleDescriptor role :
        onlyLogins ? database.catalog().roles() : database.catalog().allRoles()) {
      String password = showsVerifiers ? role.scramVerifier() : "********";
      if (!onlyLogins) {
        RowSet.Row row =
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
                .set("rolpassword", password);
        if (!showsVerifiers) {
          row.set("rolconfig", PgDbRoleSetting.everywhere(role, database));
        }
      } else if (role.login()) {
        rows.add()
            .set("usename", role.name())
            .set("usesysid", role.id())
            .set("valuntil", role.validUntil())
            .set("usecreatedb", role.createDatabase())
            .set("usesuper", role.superuser())
            .set("useconfig", PgDbRoleSetting.everywhere(role, database))
            .set("userepl", role.showsReplication())
            .set("usebypassrls", role.showsBypassRowSecurity())
            .set("passwd", password);
      }
    }
  }
}
