package io.massifdb.jdbc;

import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.SQLException;
import java.util.Calendar;
import java.util.Date;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PGobject;

/// Copies of parameters for a replay or another connection, since an application may reuse its
/// arrays and dates.
final class ParameterValues {
  /// The size of a value that cannot be copied.
  static final long UNKNOWN = -1;

  private static final int SMALL_BYTES = 32;
  private static final Set<Class<?>> SMALL =
      Set.of(
          Boolean.class,
          Byte.class,
          Short.class,
          Character.class,
          Integer.class,
          Long.class,
          Float.class,
          Double.class,
          UUID.class);

  private ParameterValues() {}

  /// About the memory that the value takes, or [#UNKNOWN].
  static long bytes(@Nullable Object value) {
    if (value == null) {
      return 0;
    }
    Class<?> type = value.getClass();
    if (SMALL.contains(type)
        || value instanceof Date
        || type.getPackageName().equals("java.time")) {
      return SMALL_BYTES;
    }
    if (value instanceof String
        || value instanceof BigDecimal
        || value instanceof BigInteger
        || type == PGobject.class) {
      return SMALL_BYTES + 2L * String.valueOf(value.toString()).length();
    }
    if (value instanceof Object[] elements) {
      long sum = SMALL_BYTES;
      for (Object element : elements) {
        long one = bytes(element);
        if (one == UNKNOWN) {
          return UNKNOWN;
        }
        sum += Long.BYTES + one;
      }
      return sum;
    }
    return type.isArray()
        ? (long) Array.getLength(value) * (value instanceof byte[] ? 1 : Long.BYTES)
        : UNKNOWN;
  }

  /// A JDBC array as its type and text, which outlive `free()`.
  static PGobject literal(java.sql.Array array) throws SQLException {
    PGobject literal = new PGobject();
    literal.setType(array.getBaseTypeName() + "[]");
    literal.setValue(array.toString());
    return literal;
  }

  /// Copies a value whose size is known.
  @SuppressWarnings("JavaUtilDate") // JDBC's own types extend it.
  static Object copy(Object value) {
    if (value instanceof Date date) {
      return date.clone();
    }
    if (value instanceof PGobject object) {
      try {
        return object.clone();
      } catch (CloneNotSupportedException e) {
        throw new AssertionError(e);
      }
    }
    if (!value.getClass().isArray()) {
      return value;
    }
    int length = Array.getLength(value);
    Object copy = Array.newInstance(value.getClass().getComponentType(), length);
    System.arraycopy(value, 0, copy, 0, length);
    if (copy instanceof Object[] elements) {
      for (int i = 0; i < length; i++) {
        if (elements[i] != null) {
          elements[i] = copy(elements[i]);
        }
      }
    }
    return copy;
  }

  @SuppressWarnings("NullAway") // JDBC: null stands for the default time zone
  static Calendar copyCalendar(@Nullable Calendar calendar) {
    return calendar == null ? null : (Calendar) calendar.clone();
  }
}
