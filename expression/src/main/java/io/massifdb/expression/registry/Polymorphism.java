package io.massifdb.expression.registry;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.CommonType;
import io.massifdb.expression.datatype.range.RangeType;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The actual types of a signature's polymorphic types in one call: `anyelement` and `anyarray`
/// share one element type exactly, and the types named `anycompatible…` the common type of the
/// arguments.
///
/// @param ranges the range type behind `anyrange` and `anymultirange`
/// @param compatibleRanges the same for `anycompatiblerange` and `anycompatiblemultirange`
/// @param vector `int2vector` or `oidvector`, if every typed `anyarray` argument is one
public record Polymorphism(
    @Nullable SqlType element,
    @Nullable SqlType compatible,
    @Nullable SqlType ranges,
    @Nullable SqlType compatibleRanges,
    @Nullable SqlType vector) {
  private static final Polymorphism NONE = new Polymorphism(null, null, null, null, null);

  /// Null when the actual types contradict each other.
  public static @Nullable Polymorphism of(List<SqlType> declared, List<SqlType> actual) {
    if (declared.stream().noneMatch(type -> type.kind().isPolymorphic())) {
      return NONE;
    }
    SqlType element = null;
    SqlType ranges = null;
    SqlType compatibleRanges = null;
    List<SqlType> compatible = new ArrayList<>();
    for (int i = 0; i < actual.size(); i++) {
      SqlType from = actual.get(i);
      TypeKind kind = declared.get(i).kind();
      if (from.kind() == TypeKind.UNKNOWN || !kind.isPolymorphic() || kind == TypeKind.ANY) {
        continue;
      }
      boolean isArray = kind == TypeKind.ANYARRAY || kind == TypeKind.ANYCOMPATIBLEARRAY;
      if ((isArray && from.kind().category() != 'A')
          || (kind == TypeKind.ANYNONARRAY && from.isArray())
          || (kind == TypeKind.ANYENUM && from.kind() != TypeKind.ENUM)) {
        return null;
      }
      SqlType part = (isArray ? from.elementType() : from).withoutModifiers();
      if (isRange(kind)) {
        RangeType given = RangeType.of(from);
        if (given == null || given.isMultirange() != isMultirange(kind)) {
          return null;
        }
        SqlType pair = RangeType.ofPair(from, false);
        boolean exact = kind == TypeKind.ANYRANGE || kind == TypeKind.ANYMULTIRANGE;
        SqlType before = exact ? ranges : compatibleRanges;
        if (before != null && !before.sameKind(pair)) {
          return null;
        }
        ranges = exact ? pair : ranges;
        compatibleRanges = exact ? compatibleRanges : pair;
        part = given.subtype().withCollation(null);
      }
      if (kind == TypeKind.ANYCOMPATIBLERANGE
          || kind == TypeKind.ANYCOMPATIBLEMULTIRANGE
          || kind == TypeKind.ANYCOMPATIBLE
          || kind == TypeKind.ANYCOMPATIBLEARRAY) {
        compatible.add(part);
      } else if (element == null) {
        element = part;
      } else if (!element.sameKind(part)) {
        return null;
      }
    }
    // The subtype alone does not say which range type is meant.
    if (ranges == null
        && compatibleRanges == null
        && declared.stream().anyMatch(it -> isRange(it.kind()))) {
      return null;
    }
    boolean unknownEnum =
        element == null && declared.stream().anyMatch(it -> it.kind() == TypeKind.ANYENUM);
    SqlType common = compatible.isEmpty() ? null : CommonType.of(compatible);
    boolean widened =
        compatibleRanges != null
            && common != null
            && !common.sameKind(RangeType.required(compatibleRanges).subtype().withCollation(null));
    return unknownEnum || widened || (common == null && !compatible.isEmpty())
        ? null
        : new Polymorphism(element, common, ranges, compatibleRanges, vector(declared, actual));
  }

  private static @Nullable SqlType vector(List<SqlType> declared, List<SqlType> actual) {
    SqlType vector = null;
    for (int i = 0; i < actual.size(); i++) {
      SqlType given = actual.get(i);
      if (declared.get(i).kind() == TypeKind.ANYARRAY && given.kind() != TypeKind.UNKNOWN) {
        if (!given.isVector()) {
          return null;
        }
        vector = SqlType.of(given.kind());
      }
    }
    return vector;
  }

  private static boolean isRange(TypeKind kind) {
    return kind == TypeKind.ANYRANGE || kind == TypeKind.ANYCOMPATIBLERANGE || isMultirange(kind);
  }

  private static boolean isMultirange(TypeKind kind) {
    return kind == TypeKind.ANYMULTIRANGE || kind == TypeKind.ANYCOMPATIBLEMULTIRANGE;
  }

  /// If no range type is known, returns the declared type, to which nothing converts.
  private static SqlType rangeOf(@Nullable SqlType range, SqlType declared) {
    return range == null ? declared : RangeType.ofPair(range, isMultirange(declared.kind()));
  }

  /// The type that an actual argument must have; literals alone count as text.
  SqlType argument(SqlType declared, SqlType actual) {
    return switch (declared.kind()) {
      case ANY -> actual.kind() == TypeKind.UNKNOWN ? SqlType.TEXT : actual;
      case ANYELEMENT, ANYNONARRAY, ANYENUM -> element == null ? SqlType.TEXT : element;
      case ANYARRAY -> arrayOf(element, vector == null ? actual : vector);
      case ANYRANGE, ANYMULTIRANGE -> rangeOf(ranges, declared);
      case ANYCOMPATIBLERANGE, ANYCOMPATIBLEMULTIRANGE -> rangeOf(compatibleRanges, declared);
      case ANYCOMPATIBLE -> compatible == null ? SqlType.TEXT : compatible;
      case ANYCOMPATIBLEARRAY -> arrayOf(compatible, actual);
      default -> declared;
    };
  }

  private static SqlType arrayOf(@Nullable SqlType element, SqlType actual) {
    if (actual.isVector()) {
      return actual;
    }
    return SqlType.array(element == null ? SqlType.TEXT : element);
  }

  /// Null when the result cannot be known.
  public @Nullable SqlType result(SqlType declared) {
    return switch (declared.kind()) {
      case ANYELEMENT, ANYNONARRAY, ANYENUM -> element == null ? SqlType.TEXT : element;
      case ANYCOMPATIBLE -> compatible == null ? SqlType.TEXT : compatible;
      case ANYARRAY ->
          vector != null
              ? vector
              : element != null && element.isArray()
                  ? element
                  : SqlType.array(element == null ? SqlType.TEXT : element);
      case ANYRANGE, ANYMULTIRANGE -> rangeOf(ranges, declared);
      case ANYCOMPATIBLERANGE, ANYCOMPATIBLEMULTIRANGE -> rangeOf(compatibleRanges, declared);
      case ARRAY ->
          isRange(declared.elementType().kind())
              ? SqlType.array(rangeOf(ranges, declared.elementType()))
              : declared;
      case ANYCOMPATIBLEARRAY -> SqlType.array(compatible == null ? SqlType.TEXT : compatible);
      default -> declared;
    };
  }

  /// A type that can stand for a polymorphic one; any other type stands for itself.
  public static SqlType sample(SqlType type) {
    return switch (type.kind()) {
      case ANYRANGE, ANYCOMPATIBLERANGE -> SqlType.of(TypeKind.INT4RANGE);
      case ANYMULTIRANGE, ANYCOMPATIBLEMULTIRANGE -> SqlType.of(TypeKind.INT4MULTIRANGE);
      case ANYARRAY, ANYCOMPATIBLEARRAY -> SqlType.array(SqlType.INT4);
      default -> type.kind().isPolymorphic() ? SqlType.INT4 : type;
    };
  }

  /// Resolves a possibly polymorphic type of a routine's signature for the actual argument types.
  public static SqlType instantiated(SqlType type, List<SqlType> declared, List<SqlType> actual) {
    if (type.user() instanceof RowType row && !row.isNamed()) {
      return SqlType.row(
          RowType.of(
              Each.map(
                  row.fields(),
                  it -> new RowType.Field(it.name(), instantiated(it.type(), declared, actual)))));
    }
    if (!type.kind().isPolymorphic()) {
      return type;
    }
    Polymorphism polymorphism = of(declared, actual);
    SqlType result = polymorphism == null ? null : polymorphism.result(type);
    if (result == null) {
      throw new SqlException(
          SqlState.DATATYPE_MISMATCH, "could not determine polymorphic type " + type.displayName());
    }
    return result;
  }
}
