package io.massifdb.catalog.descriptor;

import java.util.Optional;

/// Refers to the role that owns an object.
///
/// A statement gives a name, and its commit replaces the name by the role's id. A name is stored
/// only before format 8, and for a trusted user who has no role. One role can therefore have two
/// forms, so compare owners with [#is] or [#isSame].
///
/// @param roleId 0 if the owner is given by name
/// @param storedName empty if the owner is given by id
public record Owner(long roleId, String storedName) {
  /// No role or login can have an empty name.
  public static final Owner NOBODY = named("");

  /// The part of a catalog that an owner needs.
  public interface Roles {
    Optional<RoleDescriptor> role(long id);

    Optional<RoleDescriptor> role(String name);
  }

  public static Owner ofRole(long roleId) {
    return new Owner(roleId, "");
  }

  public static Owner named(String name) {
    return new Owner(0, name);
  }

  public Optional<RoleDescriptor> role(Roles catalog) {
    return roleId == 0 ? catalog.role(storedName) : catalog.role(roleId);
  }

  /// The owner's name in this catalog; empty if no role has the id.
  public String name(Roles catalog) {
    return roleId == 0 ? storedName : catalog.role(roleId).map(RoleDescriptor::name).orElse("");
  }

  /// Whether this owner is given by that name, and not by id.
  public boolean isNamed(String name) {
    return roleId == 0 && storedName.equals(name);
  }

  public boolean is(RoleDescriptor role) {
    return roleId == role.id() || isNamed(role.name());
  }

  public boolean isSame(Owner other, Roles catalog) {
    return byId(catalog).equals(other.byId(catalog));
  }

  /// The same owner by id, if the catalog has its role.
  public Owner byId(Roles catalog) {
    return roleId == 0 ? role(catalog).map(it -> ofRole(it.id())).orElse(this) : this;
  }
}
