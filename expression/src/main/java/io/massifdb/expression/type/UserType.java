package io.massifdb.expression.type;

import java.util.List;

/// The definition that a user-defined [SqlType] carries in addition to its kind.
public sealed interface UserType
    permits EnumType, RangeDefinition, DomainType, RowType, UserType.Name, UserType.DomainArray {
  /// An array of a domain. Only casts distinguish it from an array of the base type.
  record DomainArray(DomainType element) implements UserType {
    @Override
    public String name() {
      return element.name() + "[]";
    }
  }

  /// A type name that is parsed but not yet resolved. Its kind is NAMED.
  record Name(List<String> parts) implements UserType {
    public Name {
      parts = List.copyOf(parts);
    }

    @Override
    public String name() {
      return String.join(".", parts);
    }
  }

  /// As `format_type` shows it, quoted and qualified where needed.
  String name();
}
