package io.massifdb.ddl.grant;

import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.grant.Privilege;
import java.util.List;
import java.util.Set;

/** Tells GRANT and REVOKE, object by object, what the current role may pass on or take back. */
@FunctionalInterface
public interface GrantAuthority {
  /** An object with the privileges that are held on it. */
  record Target(String kind, String name, Owner owner, List<Privilege> held) {}

  /** A privilege on a column, or on the whole object if {@code columnId} is 0. */
  record Wanted(String name, int columnId) {}

  /** The privileges that the statement may change, and who counts as their grantor. */
  record Permit(List<Wanted> privileges, long grantorId) {
    /** Everything, in the name of whoever owns the object. */
    public static Permit ofOwner(Set<Wanted> wanted) {
      return new Permit(List.copyOf(wanted), Privilege.PUBLIC);
    }
  }

  /** Throws 42501 if the role has nothing to do with the object. */
  Permit permit(Target target, Set<Wanted> wanted);
}
