package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.grant.Membership;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/// `pg_catalog.pg_auth_members`: which role is a member of which. Version 18 has a row for each
/// grant, and 15 one for each member and role.
public final class PgAuthMembers extends ListedTable {
  /// Memberships have no stored id, so theirs come from the upper half of the oids.
  private static final long FIRST_OID = 1L << 31;

  public PgAuthMembers() {
    super("pg_auth_members");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    boolean each = database.postgresVersion().listsEachGrantOfRole();
    Set<Long> oids = new HashSet<>();
    for (RoleDescriptor member : database.catalog().allRoles()) {
      for (Membership it : each ? member.memberOf() : merged(member, database)) {
        // A dump needs grantors that have the admin option, which only a tied grant ensures. It
        // must also give them that option first, which pg_dumpall 15 does not do.
        long grantor =
            it.grantorId() != 0 && each && it.tiedToGrantor()
                ? it.grantorId()
                : DatabaseView.BOOTSTRAP_ROLE;
        rows.add()
            .set("oid", freeOid(it.roleId(), member.id(), grantor, oids))
            .set("roleid", it.roleId())
            .set("member", member.id())
            .set("grantor", grantor)
            .set("admin_option", it.admin())
            .set("inherit_option", it.inherits(member.inherit()))
            .set("set_option", it.set());
      }
    }
  }

  private static long freeOid(long role, long member, long grantor, Set<Long> taken) {
    long key = (role * 1_000_003 + member) * 1_000_003 + grantor;
    long hash = Math.floorMod(key, FIRST_OID);
    while (!taken.add(hash)) {
      hash = (hash + 1) % FIRST_OID;
    }
    return FIRST_OID + hash;
  }

  private static Collection<Membership> merged(RoleDescriptor member, DatabaseView database) {
    boolean attribute = member.inherit();
    Map<Long, Membership> byRole = new LinkedHashMap<>();
    for (Membership grant : member.memberOf()) {
      byRole.merge(
          grant.roleId(),
          grant,
          (a, b) ->
              a.withOptions(
                  a.admin() || b.admin(),
                  a.inherits(attribute) || b.inherits(attribute),
                  a.set() || b.set()));
    }
    for (Membership it : byRole.values()) {
      if (!it.set() || it.inherits(attribute) != attribute) {
        refuseDump(member, it, database);
      }
    }
    return byRole.values();
  }

  /// `pg_dumpall` sees no options at version 15, so its script would give the member other rights.
  private static void refuseDump(RoleDescriptor member, Membership it, DatabaseView database) {
    if (Each.any(
        database.state().settings(),
        each -> each.name().equals("application_name") && each.value().equals("pg_dumpall"))) {
      throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "pg_dumpall cannot dump the options INHERIT and SET of a membership at version 15")
          .withDetail(
              "Role \"%s\" has them in role \"%s\"."
                  .formatted(member.name(), database.roleName(Owner.ofRole(it.roleId()))))
          .withHint("Use BACKUP, or run " + PostgresVersion.V18.statement() + ".");
    }
  }
}
