package io.massifdb.backup.restore.catalog;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.RangeDefinition;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.List;

/// The types that a type is made of.
final class TypeParts {
  private TypeParts() {}

  /// The base of a domain, the element of an array, the fields of a row, or what a range type
  /// needs.
  static List<SqlType> of(SqlType type) {
    if (type.domain() != null) {
      return List.of(type.base());
    }
    if (type.isArray()) {
      return List.of(type.elementWithDomain());
    }
    if (type.user() instanceof RangeDefinition range) {
      return List.of(range.isMultirange() ? range.twin().type() : range.subtype());
    }
    RowType row = type.row();
    return row == null ? List.of() : row.types();
  }

  /// Whether its values are, or contain, the ids of objects that users create.
  static boolean holdsIds(SqlType type) {
    return isId(type) || Each.any(of(type), TypeParts::holdsIds);
  }

  static boolean isId(SqlType type) {
    TypeKind kind = type.kind();
    return kind == TypeKind.REGCLASS
        || kind == TypeKind.REGTYPE
        || kind == TypeKind.REGPROC
        || kind == TypeKind.REGPROCEDURE
        || kind == TypeKind.REGROLE
        || kind == TypeKind.REGNAMESPACE;
  }
}
