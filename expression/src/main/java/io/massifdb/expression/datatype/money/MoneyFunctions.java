package io.massifdb.expression.datatype.money;

import static io.massifdb.expression.function.Arguments.integer;
import static io.massifdb.expression.function.Arguments.real;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.aggregate.AggregateFunctions;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.value.CheckedArithmetic;
import java.util.List;
import java.util.function.LongBinaryOperator;

/// The arithmetic and the aggregates of `money`.
public final class MoneyFunctions {
  private MoneyFunctions() {}

  public static void register(FunctionRegistry registry) {
    registry.strict(
        "+(money,money) money", (a, _) -> exact(Math::addExact, integer(a, 0), integer(a, 1)));
    registry.strict(
        "-(money,money) money", (a, _) -> exact(Math::subtractExact, integer(a, 0), integer(a, 1)));
    registry.strict(
        "/(money,money) float8", (a, _) -> integer(a, 0) / divisor((double) integer(a, 1)));
    for (String type : List.of("int2", "int4", "int8")) {
      for (String pair : List.of("money," + type, type + ",money")) {
        registry.strict(
            "*(" + pair + ") money",
            (a, _) -> exact(Math::multiplyExact, integer(a, 0), integer(a, 1)));
      }
      registry.strict(
          "/(money," + type + ") money",
          (a, _) -> exact(MoneyFunctions::divide, integer(a, 0), integer(a, 1)));
    }
    for (String type : List.of("float4", "float8")) {
      registry.strict("*(money," + type + ") money", (a, _) -> rounded(integer(a, 0) * real(a, 1)));
      registry.strict("*(" + type + ",money) money", (a, _) -> rounded(real(a, 0) * integer(a, 1)));
      registry.strict(
          "/(money," + type + ") money", (a, _) -> rounded(integer(a, 0) / divisor(real(a, 1))));
    }
    registry.strict("cash_words(money) text", (a, _) -> MoneyWords.of(integer(a, 0)));
    registry.aggregate(
        "sum(money) money",
        (_, result) ->
            AggregateFunctions.fold(result, (a, b) -> exact(Math::addExact, (Long) a, (Long) b)));
    AggregateFunctions.registerExtremes(registry, "money");
  }

  private static long exact(LongBinaryOperator operation, long left, long right) {
    try {
      return operation.applyAsLong(left, right);
    } catch (ArithmeticException _) {
      throw outOfRange();
    }
  }

  private static long divide(long cents, long by) {
    if (by == 0) {
      throw CheckedArithmetic.divisionByZero();
    }
    return Math.divideExact(cents, by);
  }

  private static double divisor(double number) {
    if (number == 0) {
      throw CheckedArithmetic.divisionByZero();
    }
    return number;
  }

  private static long rounded(double cents) {
    double whole = Math.rint(cents);
    if (!(whole >= -0x1p63 && whole < 0x1p63)) {
      throw outOfRange();
    }
    return (long) whole;
  }

  private static SqlException outOfRange() {
    return new SqlException(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "money out of range");
  }
}
