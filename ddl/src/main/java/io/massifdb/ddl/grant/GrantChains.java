package io.massifdb.ddl.grant;

import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import java.util.ArrayList;
import java.util.List;

/// Follows the grants on one object back to its owner. A grant is valid while a chain of grant
/// options leads from the owner to its grantor. Checking the direct grantor is not enough, because
/// earlier releases stored cycles, and named a member as the grantor where its group held the
/// option.
///
/// @param rights the rights of any role; they supply the catalog and the database
public record GrantChains(Rights rights, Owner owner) {
  /// Removes from `after` the grants that have lost their chain since `before`.
  public List<Privilege> withoutAbandoned(List<Privilege> before, List<Privilege> after) {
    List<Privilege> abandoned = unfounded(after);
    if (abandoned.isEmpty()) {
      return after;
    }
    abandoned.removeAll(unfounded(before));
    return Each.filter(after, it -> !abandoned.contains(it));
  }

  /// Refuses to give a grant option to a role from which the grantor received it.
  void requireNoCircle(List<Privilege> held, Privilege added) {
    if (!added.grantable() || added.grantorId() == Privilege.PUBLIC) {
      return;
    }
    List<Privilege> rest =
        withoutAbandoned(held, Each.filter(held, it -> it.roleId() != added.roleId()));
    if (!isFounded(added, rest)) {
      throw new SqlException(
          SqlState.INVALID_GRANT_OPERATION,
          "grant options cannot be granted back to your own grantor");
    }
  }

  private List<Privilege> unfounded(List<Privilege> held) {
    List<Privilege> founded = new ArrayList<>();
    List<Privilege> open = held;
    while (true) {
      List<Privilege> rest = new ArrayList<>();
      for (Privilege grant : open) {
        (isFounded(grant, founded) ? founded : rest).add(grant);
      }
      if (rest.size() == open.size()) {
        return rest;
      }
      open = rest;
    }
  }

  private boolean isFounded(Privilege grant, List<Privilege> founded) {
    return grant.grantorId() == Privilege.PUBLIC
        || rights
            .ofRole(Owner.ofRole(grant.grantorId()).name(rights.catalog()))
            .mayGrant(grant.name(), grant.columnId(), owner, founded);
  }
}
