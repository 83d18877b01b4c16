package io.massifdb.ddl.grant;

import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.grant.Privilege;
import java.util.List;
import java.util.Set;

/// Decides for each object which privileges the current role may grant or revoke.
@FunctionalInterface
public interface GrantAuthority {
  record Target(String kind, String name, Owner owner, List<Privilege> held) {}

  /// A privilege on a column, or on the whole object if `columnId` is 0.
  record Wanted(String name, int columnId) {}

  /// The privileges that the statement may change, and who counts as their grantor.
  record Permit(List<Wanted> privileges, long grantorId) {
    /// Permits all wanted privileges, with the object's owner as grantor.
    public static Permit ofOwner(Set<Wanted> wanted) {
      return new Permit(List.copyOf(wanted), Privilege.PUBLIC);
    }
  }

  /// Throws 42501 if the role has no rights at all on the object.
  Permit permit(Target target, Set<Wanted> wanted);
}
