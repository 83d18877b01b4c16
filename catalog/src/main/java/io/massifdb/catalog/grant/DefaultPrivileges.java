package io.massifdb.catalog.grant;

import static java.util.Objects.requireNonNull;

import java.util.List;

/// What is granted on the objects that a role will make (ALTER DEFAULT PRIVILEGES).
///
/// @param id `pg_default_acl.oid`
/// @param roleId who makes them
/// @param schemaId where; 0 for everywhere
/// @param privileges those of an object made there; for everywhere with what everybody may do with
///   such an object unless it is taken away
public record DefaultPrivileges(
    long id, long roleId, long schemaId, Kind kind, List<Privilege> privileges) {
  /// The kinds of objects, with `defaclobjtype` and the privileges that there are.
  public enum Kind {
    TABLE(
        "r",
        List.of("insert", "select", "update", "delete", "truncate", "references", "trigger"),
        List.of()),
    SEQUENCE("S", List.of("select", "update", "usage"), List.of()),
    FUNCTION("f", List.of("execute"), List.of("execute")),
    TYPE("T", List.of("usage"), List.of("usage")),
    SCHEMA("n", List.of("usage", "create"), List.of());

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

    /// The privileges on such an object.
    public List<String> names() {
      return names;
    }

    /// What everybody may do with it unless it is taken away.
    public List<Privilege> usual() {
      return usual;
    }
  }

  public DefaultPrivileges {
    requireNonNull(kind);
    privileges = List.copyOf(privileges);
  }

  /// What holds where nothing was said.
  public static List<Privilege> initial(Kind kind, long schemaId) {
    return schemaId == 0 ? kind.usual() : List.of();
  }

  /// Whether it says nothing.
  public boolean isInitial() {
    return privileges.equals(initial(kind, schemaId));
  }

  public DefaultPrivileges withPrivileges(List<Privilege> changed) {
    return new DefaultPrivileges(id, roleId, schemaId, kind, changed);
  }
}
