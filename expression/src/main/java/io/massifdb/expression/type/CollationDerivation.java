package io.massifdb.expression.type;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collation.Collation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Derives the collation of an operation on several strings: an explicit COLLATE wins, else the
/// collation that the operands share. That of the database yields to any other.
public final class CollationDerivation {

  private CollationDerivation() {}

  public static boolean isNeeded(List<SqlType> types) {
    for (SqlType type : types) {
      if (type.statedCollation() != null) {
        return true;
      }
    }
    return false;
  }

  /// Returns null if none has a collation. Conflicting implicit collations also give null, or an
  /// error if `required`.
  public static @Nullable Collation of(List<SqlType> types, boolean required) {
    Collation said = null;
    Collation implied = null;
    Collation fallback = null;
    boolean differ = false;
    for (SqlType type : types) {
      Collation one = type.statedCollation();
      if (one != null && one.explicit()) {
        if (said != null && !said.equals(one) && !(said.isByCodePoints() && one.isByCodePoints())) {
          throw new SqlException(
              SqlState.COLLATION_MISMATCH,
              "collation mismatch between explicit collations \""
                  + said.name()
                  + "\" and \""
                  + one.name()
                  + "\"");
        }
        said = one;
      } else if (one != null && one.isDefault()) {
        fallback = fallback != null && fallback.isStale() ? fallback : one;
      } else if (one != null) {
        differ |= implied != null && !implied.refreshed().equals(one.refreshed());
        // Two versions of one collation do not conflict, which would mean code point order. The
        // stale one wins, and refuses to compare.
        implied = implied != null && implied.isStale() ? implied : one;
      }
    }
    if (said == null && differ && required) {
      throw new SqlException(
          SqlState.INDETERMINATE_COLLATION,
          "could not determine which collation to use for string comparison",
          null,
          "Use the COLLATE clause to set the collation explicitly.");
    }
    return said != null ? said : differ ? null : implied != null ? implied : fallback;
  }

  /// The type with the collation if it can have one.
  public static SqlType apply(@Nullable Collation collation, SqlType type) {
    return type.isCollatable() ? type.withCollation(collation) : type;
  }

  /// The type with the collation of an operation, unless it has one of its own.
  public static SqlType inherited(@Nullable Collation collation, SqlType type) {
    return collation == null || type.collation() != null ? type : apply(collation, type);
  }

  /// As [#apply]. A type that takes no COLLATE keeps the collation that an operand of its kind
  /// carries.
  public static SqlType among(List<SqlType> operands, @Nullable Collation collation, SqlType type) {
    if (type.isCollatable()) {
      return type.withCollation(collation);
    }
    if (operands.contains(SqlType.NAME) && scalarKind(type) == TypeKind.NAME) {
      return type; // the "C" of a plain name overrides the default collation
    }
    for (SqlType operand : operands) {
      if (operand.collation() != null && scalarKind(operand) == scalarKind(type)) {
        return type.withCollation(operand.collation());
      }
    }
    return type;
  }

  private static TypeKind scalarKind(SqlType type) {
    return (type.isArray() ? type.elementType() : type).kind();
  }
}
