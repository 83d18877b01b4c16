package io.massifdb.expression.type;

import java.util.List;

/// What a [SqlType] has beyond its kind when it is not one of the system's.
public sealed interface UserType
    permits EnumType, RangeDefinition, DomainType, RowType, UserType.Name, UserType.DomainArray {
  /// An array whose elements meet the conditions of a domain. To all but a conversion it is an
  /// array of the type below.
  record DomainArray(DomainType element) implements UserType {
    @Override
    public String name() {
      return element.name() + "[]";
    }
  }

  /// A name that the parser read and nobody looked up yet; of the kind NAMED.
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
