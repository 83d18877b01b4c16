package io.massifdb.expression.function.math;

import static io.massifdb.expression.function.Arguments.integer;
import static io.massifdb.expression.function.Arguments.numeric;
import static io.massifdb.expression.function.Arguments.real;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.value.Numeric;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.function.LongSupplier;

/// Random numbers in a range, and in a normal distribution. They use the session's random bits in
/// the same way as PostgreSQL does, so a script that calls `setseed` gets the same numbers there.
public final class RandomFunctions {
  /// PostgreSQL draws a decimal in groups of four digits, and up to four groups at once.
  private static final int GROUP_DIGITS = 4;

  private static final int GROUP = 10_000;
  private static final int GROUPS_AT_ONCE = 4;

  private RandomFunctions() {}

  public static void register(FunctionRegistry registry) {
    for (String type : List.of("int4", "int8")) {
      register(
          registry,
          "random(%1$s,%1$s) %1$s".formatted(type),
          (a, site) -> between(integer(a, 0), integer(a, 1), site.context()));
    }
    register(
        registry,
        "random(numeric,numeric) numeric",
        (a, site) ->
            between(
                finite(numeric(a, 0), "lower"), finite(numeric(a, 1), "upper"), site.context()));
    register(
        registry,
        "random_normal(float8=,float8=) float8",
        (a, site) ->
            (a.length > 1 ? real(a, 1) : 1) * normal(site.context())
                + (a.length > 0 ? real(a, 0) : 0));
  }

  private static void register(FunctionRegistry registry, String signature, Function.Scalar code) {
    registry
        .strict(signature, code)
        .with(Flag.VOLATILE, Flag.NO_EFFECT, Flag.GATEWAY_ONLY)
        .newerThan15();
  }

  /// Draws a number from 0 to the unsigned bound, both included, without bias.
  public static long upTo(long bound, LongSupplier bits) {
    if (bound == 0) {
      return 0;
    }
    long drawn;
    do {
      drawn = bits.getAsLong() >>> Long.numberOfLeadingZeros(bound);
    } while (Long.compareUnsigned(drawn, bound) > 0);
    return drawn;
  }

  /// Uses the Box-Muller transform.
  public static double normal(EvaluationContext context) {
    double radius = Math.sqrt(-2 * Math.log(1 - context.random()));
    return radius * Math.sin(2 * Math.PI * (1 - context.random()));
  }

  private static long between(long low, long high, EvaluationContext context) {
    if (low > high) {
      throw reversedBounds();
    }
    return low + upTo(high - low, context::seededLong);
  }

  /// The result has as many decimals as the bound that has more.
  private static Numeric between(BigDecimal low, BigDecimal high, EvaluationContext context) {
    BigDecimal width = high.subtract(low);
    if (width.signum() < 0) {
      throw reversedBounds();
    }
    int scale = Math.max(0, width.scale());
    BigInteger steps = width.setScale(scale).unscaledValue();
    String bound = steps.toString();
    BigInteger drawn;
    do {
      drawn = new BigInteger(digits(bound, Math.floorMod(-scale, GROUP_DIGITS), context));
    } while (drawn.compareTo(steps) > 0);
    return Numeric.of(low.add(new BigDecimal(drawn, scale)));
  }

  /// Draws as many digits as the bound has. Only the leading ones are sure not to exceed it.
  ///
  /// @param missing how many digits the last group lacks
  private static String digits(String bound, int missing, EvaluationContext context) {
    int groups = Math.ceilDiv(bound.length() + missing, GROUP_DIGITS);
    int rest = Math.max(0, (groups - GROUPS_AT_ONCE) * GROUP_DIGITS - missing);
    long head = Long.parseLong(bound.substring(0, bound.length() - rest));
    StringBuilder digits = new StringBuilder().append(upTo(head, context::seededLong));
    while (rest > 0) {
      context.checkCancelled();
      int count =
          rest >= GROUPS_AT_ONCE * GROUP_DIGITS
              ? GROUPS_AT_ONCE * GROUP_DIGITS
              : Math.min(rest, GROUP_DIGITS);
      long drawn = upTo(Math.powExact(10L, count) - 1, context::seededLong);
      for (int left = count; left > 0; left -= GROUP_DIGITS, drawn /= GROUP) {
        String group = Long.toString(drawn % GROUP);
        digits.repeat('0', Math.min(left, GROUP_DIGITS) - group.length()).append(group);
      }
      rest -= count;
    }
    return digits.toString();
  }

  private static BigDecimal finite(Numeric bound, String which) {
    if (!bound.isFinite()) {
      throw SqlException.invalidParameter(
          which + " bound cannot be " + (bound.isNaN() ? "NaN" : "infinity"));
    }
    return bound.value();
  }

  private static SqlException reversedBounds() {
    return SqlException.invalidParameter("lower bound must be less than or equal to upper bound");
  }
}
