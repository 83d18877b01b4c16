package io.massifdb.catalog.grant;

import static java.util.Objects.requireNonNull;

import java.util.List;

/// The privileges granted on a role's future objects (ALTER DEFAULT PRIVILEGES).
///
/// @param id `pg_default_acl.oid`
/// @param roleId the creating role
/// @param schemaId 0 for all schemas
/// @param privileges for all schemas, includes PUBLIC's built-in privileges unless they were
///   revoked
public record DefaultPrivileges(
    long id, long roleId, long schemaId, Kind kind, List<Privilege> privileges) {
  /// The kinds of objects, with `defaclobjtype` and the privileges that there are.
  public enum Kind {
    TABLE(
        "r",
        List.of(
            "insert",
            "select",
            "update",
            "delete",
            "truncate",
            "references",
            "trigger",
            Privilege.MAINTAIN),
        List.of()),
    SEQUENCE("S", List.of("select", "update", "usage"), List.of()),
    FUNCTION("f", List.of("execute"), List.of("execute")),
    TYPE("T", List.of("usage"), List.of("usage")),
    SCHEMA("n", List.of("usage", "create"), List.of()),
    LARGE_OBJECT("L", List.of("select", "update"), List.of());

    private final String letter;

    @SuppressWarnings("ImmutableEnumChecker") // made by List.of
    private final List<String> names;

    @SuppressWarnings("ImmutableEnumChecker")
    private final List<Privilege> usual;

    Kind(String letter, List<String> names, List<String> ofEverybody) {
      this.letter = letter;
      this.names = names;
      this.usual =
          ofEverybody.stream().map(name -> new Privilege(Privilege.PUBLIC, name, false)).toList();
    }

    public String letter() {
      return letter;
    }

    public List<String> names() {
      return names;
    }

    /// Returns PUBLIC's built-in privileges on this kind of object.
    public List<Privilege> usual() {
      return usual;
    }
  }

  public DefaultPrivileges {
    requireNonNull(kind);
    privileges = List.copyOf(privileges);
  }

  /// Returns the privileges before any ALTER DEFAULT PRIVILEGES.
  public static List<Privilege> initial(Kind kind, long schemaId) {
    return schemaId == 0 ? kind.usual() : List.of();
  }

  public boolean isInitial() {
    return privileges.equals(initial(kind, schemaId));
  }

  public DefaultPrivileges withPrivileges(List<Privilege> changed) {
    return new DefaultPrivileges(id, roleId, schemaId, kind, changed);
  }
}
