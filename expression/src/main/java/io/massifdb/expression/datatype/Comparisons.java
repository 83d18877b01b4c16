package io.massifdb.expression.datatype;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collation.KeyOrder;
import io.massifdb.expression.datatype.pairs.Hstore;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.Interval;
import io.massifdb.expression.value.Numeric;
import io.massifdb.expression.value.RecordValue;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// PostgreSQL's order and equality of values: text by code point, NaN above all numbers and equal
/// to itself, char(n) without trailing blanks, arrays and records element by element with NULL
/// above values, uuid by its bytes.
public final class Comparisons {
  private Comparisons() {}

  public static int compare(Object left, Object right, SqlType type) {
    KeyOrder order = DataTypes.keyOrder(type);
    if (order != null) {
      return order.compare(left, right);
    }
    return switch (type.kind()) {
      case FLOAT4, FLOAT8 -> compareDoubles((Double) left, (Double) right);
      case CHAR ->
          Texts.compareText(Texts.stripBlanks((String) left), Texts.stripBlanks((String) right));

      case UUID -> compareUuids((UUID) left, (UUID) right);
      case ARRAY, INT2VECTOR, OIDVECTOR -> compareArrays((ArrayValue) left, (ArrayValue) right);
      case RECORD -> compareRecords((RecordValue) left, (RecordValue) right);
      case JSONB -> new JsonbOrder(type.collation()).compare((String) left, (String) right);
      case HSTORE -> Hstore.compare((byte[]) left, (byte[]) right);
      default ->
          switch (left) {
            case Long number -> number.compareTo((Long) right);
            case byte[] bytes -> Arrays.compareUnsigned(bytes, (byte[]) right);
            case String text -> Texts.compareText(text, (String) right);
            case Boolean truth -> truth.compareTo((Boolean) right);
            case Numeric numeric -> numeric.compareTo((Numeric) right);
            case Interval interval -> interval.compareTo((Interval) right);
            default -> throw new AssertionError("no order: " + left.getClass());
          };
    };
  }

  public static boolean equal(Object left, Object right, SqlType type) {
    return (type.kind() == TypeKind.TEXT && type.stated() == null)
        ? left.equals(right)
        : compare(left, right, type) == 0;
  }

  /// Hash that agrees with [#equal].
  public static int hash(Object value, SqlType type) {
    KeyOrder order = DataTypes.keyOrder(type);
    if (order != null && !order.isExact()) {
      return Arrays.hashCode(order.key(value));
    }
    return switch (value) {
      case Double number -> Double.hashCode(number == 0 ? 0.0 : number);
      case byte[] bytes -> Arrays.hashCode(bytes);
      case Interval interval -> interval.canonical().hashCode();
      case String text ->
          type.kind() == TypeKind.CHAR ? Texts.stripBlanks(text).hashCode() : text.hashCode();
      case ArrayValue array -> {
        int hash = 1;
        for (Object element : array.values()) {
          hash = hash * 31 + (element == null ? 0 : hash(element, array.element()));
        }
        yield hash;
      }
      case RecordValue row -> {
        int hash = 1;
        for (int i = 0; i < row.values().size(); i++) {
          Object field = row.values().get(i);
          hash = hash * 31 + (field == null ? 0 : hash(field, row.types().get(i)));
        }
        yield hash;
      }
      default -> value.hashCode();
    };
  }

  /// Order for sorting, with the place of NULLs; `descending` does not move them.
  public static int compareForSort(
      @Nullable Object left,
      @Nullable Object right,
      SqlType type,
      boolean descending,
      boolean nullsFirst) {
    if (left == null || right == null) {
      int order = left == null ? (right == null ? 0 : 1) : -1;
      return nullsFirst ? -order : order;
    }
    int order = compare(left, right, type);
    return descending ? -order : order;
  }

  public static int compareDoubles(double left, double right) {
    if (left < right) {
      return -1;
    }
    if (left > right) {
      return 1;
    }
    if (left == right) {
      return 0;
    }
    return Boolean.compare(Double.isNaN(left), Double.isNaN(right));
  }

  public static int compareUuids(UUID left, UUID right) {
    int high = Long.compareUnsigned(left.getMostSignificantBits(), right.getMostSignificantBits());
    return high != 0
        ? high
        : Long.compareUnsigned(left.getLeastSignificantBits(), right.getLeastSignificantBits());
  }

  private static int compareNullable(@Nullable Object left, @Nullable Object right, SqlType type) {
    return compareForSort(left, right, type, false, false);
  }

  private static int compareArrays(ArrayValue left, ArrayValue right) {
    int common = Math.min(left.size(), right.size());
    for (int i = 0; i < common; i++) {
      int order = compareNullable(left.values().get(i), right.values().get(i), left.element());
      if (order != 0) {
        return order;
      }
    }
    int order = Integer.compare(left.size(), right.size());
    order = order != 0 ? order : compareLists(left.dimensions(), right.dimensions());
    return order != 0 ? order : compareLists(left.lowerBounds(), right.lowerBounds());
  }

  private static int compareLists(List<Integer> left, List<Integer> right) {
    if (left.size() != right.size()) {
      return Integer.compare(left.size(), right.size());
    }
    for (int i = 0; i < left.size(); i++) {
      int order = left.get(i).compareTo(right.get(i));
      if (order != 0) {
        return order;
      }
    }
    return 0;
  }

  private static int compareRecords(RecordValue left, RecordValue right) {
    int common = Math.min(left.values().size(), right.values().size());
    for (int i = 0; i < common; i++) {
      requireAlike(left, right, i);
      int order = compareNullable(left.values().get(i), right.values().get(i), left.types().get(i));
      if (order != 0) {
        return order;
      }
    }
    if (left.values().size() != right.values().size()) {
      throw new SqlException(
          SqlState.DATATYPE_MISMATCH,
          "cannot compare record types with different numbers of columns");
    }
    return 0;
  }

  /// An untyped constant in a row passes for text.
  private static boolean isOtherKind(SqlType one, SqlType other) {
    return one.kind() != other.kind()
        && one.kind() != TypeKind.UNKNOWN
        && other.kind() != TypeKind.UNKNOWN;
  }

  private static void requireAlike(RecordValue left, RecordValue right, int field) {
    Object one = left.values().get(field);
    Object other = right.values().get(field);
    if (one != null
        && other != null
        && (one.getClass() != other.getClass()
            || isOtherKind(left.types().get(field), right.types().get(field)))) {
      throw new SqlException(
          SqlState.DATATYPE_MISMATCH,
          "cannot compare dissimilar column types %s and %s at record column %d"
              .formatted(
                  left.types().get(field).displayName(),
                  right.types().get(field).displayName(),
                  field + 1));
    }
  }
}
