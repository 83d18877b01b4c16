package io.massifdb.catalog.grant;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;

/// Something that a role may do with an object.
///
/// @param roleId who; [#PUBLIC] for everybody
/// @param name lower case: `select`, `insert`, `usage` ...
/// @param columnId the column of a table that it is about, 0 for the whole object
/// @param grantable WITH GRANT OPTION
/// @param grantorId the role that granted it
public record Privilege(long roleId, String name, int columnId, boolean grantable, long grantorId) {
  public static final long PUBLIC = 0;

  /// A pseudo role id. The entry grants nothing, but records that the owner has given up the
  /// privilege. It carries over to the next owner, as in PostgreSQL.
  public static final long REVOKED_FROM_OWNER = -1;

  /// The privilege of PostgreSQL 17 to analyze, reindex, cluster, refresh and lock a table.
  public static final String MAINTAIN = "maintain";

  /// PUBLIC's default privileges on a type or a language.
  public static final List<Privilege> USAGE_FOR_ALL = List.of(ofEverybody("usage"));

  /// PUBLIC's default privileges on a database.
  public static final List<Privilege> OF_DATABASES =
      List.of(ofEverybody("connect"), ofEverybody("temporary"));

  public static final List<Privilege> OF_PUBLIC_SCHEMA = List.of(ofEverybody("usage"));

  public Privilege {
    requireNonNull(name);
  }

  /// A privilege on a whole object that its owner granted.
  public Privilege(long roleId, String name, boolean grantable) {
    this(roleId, name, 0, grantable, PUBLIC);
  }

  private static Privilege ofEverybody(String name) {
    return new Privilege(PUBLIC, name, false);
  }

  public static Privilege revokedFromOwner(String name) {
    return new Privilege(REVOKED_FROM_OWNER, name, false);
  }

  /// Whether the owner still has the privilege that ownership gives.
  public static boolean ownerHas(String name, List<Privilege> held) {
    return held.isEmpty() || !held.contains(revokedFromOwner(name));
  }

  /// The entries that give something to a role.
  public static List<Privilege> grants(List<Privilege> held) {
    return held.stream().filter(it -> it.roleId != REVOKED_FROM_OWNER).toList();
  }

  private boolean isAbout(Privilege other) {
    return roleId == other.roleId
        && columnId == other.columnId
        && grantorId == other.grantorId
        && name.equals(other.name);
  }

  /// After a restore has given the roles other ids.
  public Privilege renumbered(LongUnaryOperator ids) {
    return new Privilege(
        roleId > 0 ? ids.applyAsLong(roleId) : roleId,
        name,
        columnId,
        grantable,
        grantorId > 0 ? ids.applyAsLong(grantorId) : grantorId);
  }

  Privilege withGrantable(boolean option) {
    return new Privilege(roleId, name, columnId, option, grantorId);
  }

  /// Adds a privilege, keeping one entry per role, privilege and grantor.
  public static List<Privilege> with(List<Privilege> held, Privilege added) {
    List<Privilege> changed = new ArrayList<>();
    boolean grantable = added.grantable();
    boolean found = false;
    for (Privilege privilege : held) {
      if (privilege.isAbout(added)) {
        changed.add(added.withGrantable(grantable || privilege.grantable()));
        found = true;
      } else {
        changed.add(privilege);
      }
    }
    if (!found) {
      changed.add(added);
    }
    return List.copyOf(changed);
  }

  /// Without the privilege, or with `optionOnly` without the right to pass it on.
  public static List<Privilege> without(
      List<Privilege> held, Privilege removed, boolean optionOnly) {
    List<Privilege> changed = new ArrayList<>();
    for (Privilege privilege : held) {
      if (!privilege.isAbout(removed)) {
        changed.add(privilege);
      } else if (optionOnly) {
        changed.add(privilege.withGrantable(false));
      }
    }
    return List.copyOf(changed);
  }
}
