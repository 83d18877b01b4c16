package io.massifdb.sqlengine.authorization;

import io.massifdb.catalog.privilege.PredefinedRole;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.ddl.GrantAuthority;
import java.util.List;
import java.util.Set;

/** An owner may grant and revoke everything; any other role what it holds WITH GRANT OPTION. */
record GrantOptions(Rights rights) implements GrantAuthority {
  @Override
  public Permit permit(Target target, Set<Wanted> wanted) {
    if (rights.owns(target.owner())) {
      return Permit.ofOwner(wanted);
    }
    // As in PostgreSQL, who holds any privilege gets a warning instead.
    if (target.held().stream().noneMatch(it -> rights.has(it.roleId()))
        && !isCoveredByAllData(target)) {
      throw Rights.denied(target.kind(), target.name());
    }
    List<Wanted> grantable =
        wanted.stream()
            .filter(it -> rights.mayGrant(it.name(), it.columnId(), target.owner(), target.held()))
            .toList();
    return new Permit(grantable, rights.id());
  }

  private boolean isCoveredByAllData(Target target) {
    return Set.of("table", "view", "materialized view", "sequence", "schema")
            .contains(target.kind())
        && (rights.has(PredefinedRole.READ_ALL_DATA) || rights.has(PredefinedRole.WRITE_ALL_DATA));
  }
}
