package io.massifdb.sqlengine.state.authorization;

import io.massifdb.catalog.descriptor.PredefinedRole;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.ddl.grant.GrantAuthority;
import io.massifdb.expression.collect.Each;
import java.util.List;
import java.util.Set;

/// An owner may grant and revoke everything; any other role what it holds WITH GRANT OPTION.
record GrantOptions(Rights rights) implements GrantAuthority {
  @Override
  public Permit permit(Target target, Set<Wanted> wanted) {
    if (rights.owns(target.owner())) {
      return Permit.ofOwner(wanted);
    }
    // As in PostgreSQL, a role that holds any privilege gets a warning instead.
    if (target.held().stream().noneMatch(it -> rights.has(it.roleId()) && concerns(it, wanted))
        && !isCoveredByAllData(target)) {
      throw Rights.denied(target.kind(), target.name());
    }
    // The grantor is the nearest of the user's roles that holds the most of these options itself.
    Permit best = new Permit(List.of(), rights.id());
    for (long roleId : rights.roleIds()) {
      List<Privilege> own = Each.filter(target.held(), it -> it.roleId() == roleId);
      List<Wanted> grantable =
          wanted.stream()
              .filter(it -> rights.mayGrant(it.name(), it.columnId(), target.owner(), own))
              .toList();
      if (grantable.size() > best.privileges().size()) {
        best = new Permit(grantable, roleId);
      }
    }
    return best;
  }

  private static boolean concerns(Privilege held, Set<Wanted> wanted) {
    return held.columnId() == 0 || Each.any(wanted, it -> it.columnId() == held.columnId());
  }

  private boolean isCoveredByAllData(Target target) {
    boolean ofData =
        rights.has(PredefinedRole.READ_ALL_DATA) || rights.has(PredefinedRole.WRITE_ALL_DATA);
    return switch (target.kind()) {
      case "table", "view", "materialized view" -> ofData || rights.has(PredefinedRole.MAINTAIN);
      case "sequence", "schema" -> ofData;
      default -> false;
    };
  }
}
