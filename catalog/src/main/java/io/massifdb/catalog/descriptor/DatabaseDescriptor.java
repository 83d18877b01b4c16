package io.massifdb.catalog.descriptor;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.privilege.DefaultPrivileges;
import io.massifdb.catalog.privilege.Privilege;
import io.massifdb.expression.type.UserCasts;
import java.util.List;

/// A database of the cluster.
///
/// @param settings what its sessions begin with
/// @param defaultPrivileges what is granted on new objects in it
/// @param casts conversions that users defined in it
public record DatabaseDescriptor(
    long id,
    String name,
    String owner,
    List<Privilege> privileges,
    long version,
    List<DefaultSetting> settings,
    List<DefaultPrivileges> defaultPrivileges,
    UserCasts casts,
    DatabaseLimits limits) {
  private static final UserCasts NO_CASTS = new UserCasts(List.of());

  public DatabaseDescriptor {
    requireNonNull(name);
    requireNonNull(owner);
    privileges = List.copyOf(privileges);
    settings = List.copyOf(settings);
    defaultPrivileges = List.copyOf(defaultPrivileges);
  }

  /// A database on which nothing was granted: everybody may connect and make temporary tables.
  public DatabaseDescriptor(long id, String name, String owner, long version) {
    this(
        id,
        name,
        owner,
        Privilege.OF_DATABASES,
        version,
        List.of(),
        List.of(),
        NO_CASTS,
        DatabaseLimits.NONE);
  }

  public DatabaseDescriptor withOwner(String newOwner) {
    return new DatabaseDescriptor(
        id, name, newOwner, privileges, version + 1, settings, defaultPrivileges, casts, limits);
  }

  public DatabaseDescriptor withName(String newName) {
    return new DatabaseDescriptor(
        id, newName, owner, privileges, version + 1, settings, defaultPrivileges, casts, limits);
  }

  public DatabaseDescriptor withPrivileges(List<Privilege> newPrivileges) {
    return new DatabaseDescriptor(
        id, name, owner, newPrivileges, version + 1, settings, defaultPrivileges, casts, limits);
  }

  public DatabaseDescriptor withSettings(List<DefaultSetting> newSettings) {
    return new DatabaseDescriptor(
        id, name, owner, privileges, version + 1, newSettings, defaultPrivileges, casts, limits);
  }

  public DatabaseDescriptor withDefaultPrivileges(List<DefaultPrivileges> newDefaults) {
    return new DatabaseDescriptor(
        id, name, owner, privileges, version + 1, settings, newDefaults, casts, limits);
  }

  public DatabaseDescriptor withCasts(UserCasts newCasts) {
    return new DatabaseDescriptor(
        id, name, owner, privileges, version + 1, settings, defaultPrivileges, newCasts, limits);
  }

  public DatabaseDescriptor withLimits(DatabaseLimits newLimits) {
    return new DatabaseDescriptor(
        id, name, owner, privileges, version + 1, settings, defaultPrivileges, casts, newLimits);
  }
}
