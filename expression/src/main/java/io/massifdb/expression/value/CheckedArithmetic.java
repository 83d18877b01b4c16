package io.massifdb.expression.value;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;

/// Arithmetic on integers and floating-point numbers, with PostgreSQL's errors.
public final class CheckedArithmetic {
  private CheckedArithmetic() {}

  /// One integer operation with its range check.
  public static Long compute(char operator, long x, long y, SqlType type) {
    try {
      long value =
          switch (operator) {
            case '+' -> Math.addExact(x, y);
            case '-' -> Math.subtractExact(x, y);
            case '*' -> Math.multiplyExact(x, y);
            case '/' -> {
              if (y == 0) {
                throw divisionByZero();
              }
              yield Math.divideExact(x, y);
            }
            default -> {
              if (y == 0) {
                throw divisionByZero();
              }
              yield x % y;
            }
          };
      return checkedInteger(value, type);
    } catch (ArithmeticException _) {
      throw integerOutOfRange(type);
    }
  }

  /// One float8 operation with PostgreSQL's checks for overflow and underflow.
  public static double floating(char operator, double x, double y) {
    double value =
        switch (operator) {
          case '+' -> x + y;
          case '-' -> x - y;
          case '*' -> x * y;
          default -> {
            if (y == 0 && !Double.isNaN(x)) {
              throw divisionByZero();
            }
            yield x / y;
          }
        };
    if (Double.isInfinite(value) && !Double.isInfinite(x) && !Double.isInfinite(y)) {
      throw overflow();
    }
    boolean underflow =
        value == 0
            && ((operator == '*' && x != 0 && y != 0)
                || (operator == '/' && x != 0 && !Double.isInfinite(y)));
    if (underflow) {
      throw underflow();
    }
    return value;
  }

  public static SqlException divisionByZero() {
    return new SqlException(SqlState.DIVISION_BY_ZERO, "division by zero");
  }

  public static SqlException overflow() {
    return new SqlException(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "value out of range: overflow");
  }

  public static SqlException underflow() {
    return new SqlException(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "value out of range: underflow");
  }

  public static Long checkedInteger(long value, SqlType to) {
    boolean fits =
        switch (to.kind()) {
          case INT2 -> value == (short) value;
          case INT4 -> value == (int) value;
          default -> true;
        };
    if (!fits) {
      throw integerOutOfRange(to);
    }
    return value;
  }

  public static SqlException integerOutOfRange(SqlType type) {
    return new SqlException(
        SqlState.NUMERIC_VALUE_OUT_OF_RANGE, type.displayName() + " out of range");
  }
}
