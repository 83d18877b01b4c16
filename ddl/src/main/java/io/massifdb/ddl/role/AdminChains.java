package io.massifdb.ddl.role;

import static io.massifdb.catalog.descriptor.RoleDescriptor.BOOTSTRAP_ID;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.grant.Membership;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Follows the memberships in a role back through their grantors. A membership that is tied to its
/// grantor is valid while a chain of admin options leads from the bootstrap role to that grantor.
final class AdminChains {
  private AdminChains() {}

  /// Removes the memberships in the role that a statement has left without a chain, or refuses the
  /// statement if it lacks CASCADE.
  static CatalogSnapshot settled(
      RoleDescriptor role, CatalogSnapshot before, CatalogSnapshot after, boolean cascade) {
    // The search reads all roles, so it would make every GRANT conflict with concurrent DDL.
    if (!Each.any(after.changesSince(before), it -> losesAdminOption(it, role))) {
      return after;
    }
    CatalogSnapshot rest = withoutAbandoned(role.id(), after);
    if (!cascade && !rest.changesSince(after).isEmpty()) {
      throw new SqlException(SqlState.DEPENDENT_OBJECTS_STILL_EXIST, "dependent privileges exist")
          .withHint("Use CASCADE to revoke them too.");
    }
    return rest;
  }

  private static boolean losesAdminOption(DescriptorChange change, RoleDescriptor role) {
    return change.before() instanceof RoleDescriptor old
        && change.after() instanceof RoleDescriptor now
        && Each.any(
            old.memberOf(),
            it -> it.admin() && it.roleId() == role.id() && !now.memberOf().contains(it));
  }

  /// Refuses to give the admin option to a role from which the grantor received it.
  static void requireNoCircle(
      RoleDescriptor role, long grantorId, RoleDescriptor member, CatalogSnapshot catalog) {
    if (grantorId == BOOTSTRAP_ID) {
      return;
    }
    CatalogSnapshot without = without(member, it -> it.roleId() == role.id(), catalog);
    if (member.isBootstrap() || !grantors(role.id(), without).contains(grantorId)) {
      throw new SqlException(
          SqlState.INVALID_GRANT_OPERATION,
          "ADMIN option cannot be granted back to your own grantor");
    }
  }

  /// Describes the memberships that the role has granted.
  static List<String> grantedBy(RoleDescriptor role, CatalogSnapshot catalog) {
    List<String> granted = new ArrayList<>();
    for (RoleDescriptor member : catalog.roles()) {
      for (Membership it : member.memberOf()) {
        if (grantorOf(it) == role.id() && !role.isBootstrap()) {
          String group =
              catalog.role(it.roleId()).map(RoleDescriptor::name).orElse("" + it.roleId());
          granted.add("membership of role " + member.name() + " in role " + group);
        }
      }
    }
    return granted;
  }

  /// Removes the memberships that the role has granted, and those that depend on them.
  static CatalogSnapshot withoutGrantsBy(RoleDescriptor role, CatalogSnapshot catalog) {
    Predicate<Membership> granted = it -> grantorOf(it) == role.id() && !role.isBootstrap();
    Set<Long> groups = new TreeSet<>();
    CatalogSnapshot rest = catalog;
    for (RoleDescriptor member : catalog.roles()) {
      member.memberOf().stream().filter(granted).forEach(it -> groups.add(it.roleId()));
      rest = without(member, granted, rest);
    }
    for (long group : groups) {
      rest = withoutAbandoned(group, rest);
    }
    return rest;
  }

  private static CatalogSnapshot withoutAbandoned(long roleId, CatalogSnapshot catalog) {
    Set<Long> grantors = grantors(roleId, catalog);
    CatalogSnapshot rest = catalog;
    for (RoleDescriptor member : catalog.roles()) {
      rest =
          without(member, it -> it.roleId() == roleId && !grantors.contains(grantorOf(it)), rest);
    }
    return rest;
  }

  static CatalogSnapshot without(
      RoleDescriptor member, Predicate<Membership> removed, CatalogSnapshot catalog) {
    return Each.any(member.memberOf(), removed)
        ? catalog.with(member.withMemberOf(Each.filter(member.memberOf(), removed.negate())))
        : catalog;
  }

  /// Returns the roles to which a chain of admin options on the role leads.
  private static Set<Long> grantors(long roleId, CatalogSnapshot catalog) {
    Map<Long, List<Long>> appointed = new HashMap<>();
    for (RoleDescriptor member : catalog.roles()) {
      for (Membership it : member.memberOf()) {
        if (it.admin() && it.roleId() == roleId) {
          appointed.computeIfAbsent(grantorOf(it), _ -> new ArrayList<>()).add(member.id());
        }
      }
    }
    Set<Long> reached = new HashSet<>();
    Deque<Long> open = new ArrayDeque<>(List.of(BOOTSTRAP_ID));
    while (!open.isEmpty()) {
      long grantor = open.poll();
      if (reached.add(grantor)) {
        open.addAll(appointed.getOrDefault(grantor, List.of()));
      }
    }
    return reached;
  }

  private static long grantorOf(Membership membership) {
    return membership.tiedToGrantor() ? membership.grantorId() : BOOTSTRAP_ID;
  }
}
