package io.massifdb.catalog.privilege;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.grant.Membership;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// The ways to follow memberships from a role. Each grant on the way must allow it.
public enum Reach {
  /// Follows every membership, even one that gives the member nothing.
  MEMBER,
  /// Finds the roles whose privileges the member has.
  INHERIT,
  /// Finds the roles that the member may become.
  SET;

  /// Returns the ids of the role and of those that it reaches, the nearest first.
  public Set<Long> from(RoleDescriptor start, CatalogSnapshot catalog) {
    Set<Long> reached = new LinkedHashSet<>();
    Deque<RoleDescriptor> open = new ArrayDeque<>(List.of(start));
    while (!open.isEmpty()) {
      RoleDescriptor role = open.poll();
      // An earlier release let pg_database_owner join roles, which no database's owner may gain.
      if (reached.add(role.id()) && role.id() != RoleDescriptor.DATABASE_OWNER_ID) {
        for (Membership membership : role.memberOf()) {
          if (follows(membership, role)) {
            catalog.role(membership.roleId()).ifPresent(open::add);
          }
        }
      }
    }
    return reached;
  }

  private boolean follows(Membership membership, RoleDescriptor member) {
    return switch (this) {
      case MEMBER -> true;
      case INHERIT -> membership.inherits(member.inherit());
      case SET -> membership.set();
    };
  }
}
