package io.massifdb.expression.function.math;

import static io.massifdb.expression.function.Arguments.integer;
import static io.massifdb.expression.function.Arguments.numeric;
import static io.massifdb.expression.function.Arguments.real;
import static io.massifdb.expression.function.Arguments.small;
import static java.util.Objects.requireNonNull;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.datatype.Comparisons;
import io.massifdb.expression.function.Arguments;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.CheckedArithmetic;
import io.massifdb.expression.value.Numeric;
import io.massifdb.expression.value.NumericArithmetic;
import io.massifdb.kvapi.admission.Work;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.DoubleUnaryOperator;

/// Mathematical functions.
public final class MathFunctions {
  /// Above this magnitude, 1 is negligible next to x².
  private static final double HUGE = 0x1p28;

  private MathFunctions() {}

  public static void register(FunctionRegistry registry) {
    registerRounding(registry);
    registerPowers(registry);
    registerTrigonometry(registry);
    registerIntegers(registry);
    registerBuckets(registry);
    registry
        .strict("random() float8", (_, site) -> site.context().random())
        .with(Flag.VOLATILE, Flag.NO_EFFECT, Flag.GATEWAY_ONLY);
    registry
        .strict(
            "setseed(float8) void",
            (a, site) -> {
              site.context().setSeed((Double) requireNonNull(a[0]));
              return "";
            })
        .with(Flag.VOLATILE, Flag.GATEWAY_ONLY);
    registry
        .strict("massif_row_number() int8", (_, site) -> site.context().rowNumber())
        .with(Flag.VOLATILE, Flag.NO_EFFECT, Flag.GATEWAY_ONLY);
  }

  private static void registerRounding(FunctionRegistry registry) {
    rounding(registry, "ceil", RoundingMode.CEILING, Math::ceil);
    rounding(registry, "ceiling", RoundingMode.CEILING, Math::ceil);
    rounding(registry, "floor", RoundingMode.FLOOR, Math::floor);
    rounding(registry, "round", RoundingMode.HALF_UP, Math::rint);
    rounding(registry, "trunc", RoundingMode.DOWN, x -> x < 0 ? Math.ceil(x) : Math.floor(x));
    registry.strict(
        "round(numeric,int4) numeric",
        (a, _) -> NumericArithmetic.round(numeric(a, 0), small(a, 1), RoundingMode.HALF_UP));
    registry.strict(
        "trunc(numeric,int4) numeric",
        (a, _) -> NumericArithmetic.round(numeric(a, 0), small(a, 1), RoundingMode.DOWN));
    registry.strict(
        "sign(numeric) numeric",
        (a, _) -> numeric(a, 0).isNaN() ? Numeric.NAN : Numeric.of(numeric(a, 0).signum()));
    registry.strict("sign(float8) float8", (a, _) -> sign(real(a, 0)));
    registry.strict(
        "scale(numeric) int4",
        (a, _) -> numeric(a, 0).isFinite() ? (Object) (long) numeric(a, 0).scale() : null);
    registry.strict(
        "min_scale(numeric) int4",
        (a, _) ->
            numeric(a, 0).isFinite()
                ? (Object) (long) Math.max(0, numeric(a, 0).value().stripTrailingZeros().scale())
                : null);
    registry.strict(
        "trim_scale(numeric) numeric",
        (a, _) ->
            numeric(a, 0).isFinite()
                ? Numeric.of(numeric(a, 0).value().stripTrailingZeros())
                : numeric(a, 0));
  }

  private static void rounding(
      FunctionRegistry registry, String name, RoundingMode mode, DoubleUnaryOperator floating) {
    registry.strict(
        name + "(numeric) numeric", (a, _) -> NumericArithmetic.round(numeric(a, 0), 0, mode));
    registry.strict(name + "(float8) float8", (a, _) -> floating.applyAsDouble(real(a, 0)));
  }

  private static double checked(double value, double... inputs) {
    if (Double.isInfinite(value)) {
      for (double input : inputs) {
        if (Double.isInfinite(input)) {
          return value;
        }
      }
      throw CheckedArithmetic.overflow();
    }
    return value;
  }

  private static void registerPowers(FunctionRegistry registry) {
    for (String name : List.of("power", "pow", "^")) {
      registry.strict(name + "(float8,float8) float8", (a, _) -> power(real(a, 0), real(a, 1)));
      // A node of format version 15 computes other digits, so no range is given this function.
      registry
          .strict(
              name + "(numeric,numeric) numeric",
              (a, _) -> NumericArithmetic.power(numeric(a, 0), numeric(a, 1)))
          .with(Function.Flag.GATEWAY_ONLY);
    }
    for (String name : List.of("sqrt", "|/")) {
      registry.strict(
          name + "(float8) float8",
          (a, _) -> {
            if (real(a, 0) < 0) {
              throw new SqlException(
                  SqlState.INVALID_ARGUMENT_FOR_POWER_FUNCTION,
                  "cannot take square root of a negative number");
            }
            return Math.sqrt(real(a, 0));
          });
    }
    registry.strict("sqrt(numeric) numeric", (a, _) -> NumericArithmetic.squareRoot(numeric(a, 0)));
    for (String name : List.of("cbrt", "||/")) {
      registry.strict(name + "(float8) float8", (a, _) -> Math.cbrt(real(a, 0)));
    }
    registry.strict(
        "exp(float8) float8",
        (a, _) -> {
          double value = checked(Math.exp(real(a, 0)), real(a, 0));
          if (value == 0 && !Double.isInfinite(real(a, 0))) {
            throw CheckedArithmetic.underflow();
          }
          return value;
        });
    registry.strict("exp(numeric) numeric", (a, _) -> NumericArithmetic.exponential(numeric(a, 0)));
    registry.strict("ln(float8) float8", (a, _) -> Math.log(positive(real(a, 0))));
    registry.strict("ln(numeric) numeric", (a, _) -> NumericArithmetic.logarithm(numeric(a, 0)));
    for (String name : List.of("log", "log10")) {
      registry.strict(name + "(float8) float8", (a, _) -> Math.log10(positive(real(a, 0))));
      registry.strict(
          name + "(numeric) numeric",
          (a, _) -> NumericArithmetic.logarithm(Numeric.of(10), numeric(a, 0)));
    }
    registry.strict(
        "log(numeric,numeric) numeric",
        (a, _) -> NumericArithmetic.logarithm(numeric(a, 0), numeric(a, 1)));
  }

  private static double positive(double value) {
    if (value <= 0) {
      throw new SqlException(
          SqlState.INVALID_ARGUMENT_FOR_LOGARITHM,
          value == 0
              ? "cannot take logarithm of zero"
              : "cannot take logarithm of a negative number");
    }
    return value;
  }

  private static double power(double base, double exponent) {
    if (base == 0 && exponent < 0) {
      throw new SqlException(
          SqlState.INVALID_ARGUMENT_FOR_POWER_FUNCTION,
          "zero raised to a negative power is undefined");
    }
    if (base < 0 && Double.isFinite(exponent) && exponent != Math.rint(exponent)) {
      throw new SqlException(
          SqlState.INVALID_ARGUMENT_FOR_POWER_FUNCTION,
          "a negative number raised to a non-integer power yields a complex result");
    }
    if (base == 1 || exponent == 0 || (base == -1 && Double.isInfinite(exponent))) {
      return 1;
    }
    double value = checked(Math.pow(base, exponent), base, exponent);
    if (value == 0 && base != 0 && !Double.isInfinite(base) && !Double.isInfinite(exponent)) {
      throw CheckedArithmetic.underflow();
    }
    return value;
  }

  private static void registerTrigonometry(FunctionRegistry registry) {
    registry.strict("pi() float8", (_, _) -> Math.PI);
    function(registry, "sin", x -> Math.sin(finite(x)));
    function(registry, "cos", x -> Math.cos(finite(x)));
    function(registry, "tan", x -> Math.tan(finite(x)));
    function(registry, "cot", x -> 1 / Math.tan(finite(x)));
    function(registry, "asin", x -> Math.asin(unit(x)));
    function(registry, "acos", x -> Math.acos(unit(x)));
    function(registry, "atan", Math::atan);
    function(registry, "sinh", Math::sinh);
    function(registry, "cosh", Math::cosh);
    function(registry, "tanh", Math::tanh);
    function(registry, "asinh", MathFunctions::areaSine);
    function(
        registry,
        "acosh",
        x -> {
          if (x < 1) {
            throw inputOutOfRange();
          }
          return x > HUGE ? Math.log(x) + Math.log(2) : Math.log(x + Math.sqrt(x * x - 1));
        });
    function(
        registry,
        "atanh",
        x -> {
          if (x < -1 || x > 1) {
            throw inputOutOfRange();
          }
          return Math.copySign(0.5 * Math.log1p(2 * Math.abs(x) / (1 - Math.abs(x))), x);
        });
    function(registry, "degrees", x -> checked(Math.toDegrees(x), x));
    function(registry, "radians", x -> x / 180 * Math.PI);
    function(registry, "sind", x -> degreeSine(finite(x)));
    function(registry, "cosd", x -> degreeSine(finite(x) % 360 + 90));
    function(registry, "tand", x -> exactAt45(x, degreeSine(finite(x)) / degreeSine(x % 360 + 90)));
    function(registry, "cotd", x -> exactAt45(x, degreeSine(finite(x) % 360 + 90) / degreeSine(x)));
    function(registry, "asind", x -> degrees(Math.asin(unit(x))));
    function(registry, "acosd", x -> degrees(Math.acos(unit(x))));
    function(registry, "atand", x -> degrees(Math.atan(x)));
    registry.strict(
        "atan2d(float8,float8) float8", (a, _) -> degrees(Math.atan2(real(a, 0), real(a, 1))));
    registry.strict("atan2(float8,float8) float8", (a, _) -> Math.atan2(real(a, 0), real(a, 1)));
  }

  private static void function(FunctionRegistry registry, String name, DoubleUnaryOperator code) {
    registry.strict(name + "(float8) float8", (a, _) -> code.applyAsDouble(real(a, 0)));
  }

  private static SqlException inputOutOfRange() {
    return new SqlException(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "input is out of range");
  }

  private static double finite(double value) {
    if (Double.isInfinite(value)) {
      throw inputOutOfRange();
    }
    return value;
  }

  private static double unit(double value) {
    if (value < -1 || value > 1) {
      throw inputOutOfRange();
    }
    return value;
  }

  private static double areaSine(double x) {
    double size = Math.abs(x);
    double square = size * size;
    return Math.copySign(
        size > HUGE
            ? Math.log(size) + Math.log(2)
            : Math.log1p(size + square / (1 + Math.sqrt(1 + square))),
        x);
  }

  /// Whole degrees come out whole.
  private static double degrees(double radians) {
    double degrees = Math.toDegrees(radians);
    double whole = Math.rint(degrees);
    return Math.abs(degrees - whole) < 1e-13 * Math.abs(degrees) ? whole : degrees;
  }

  /// Exact at the multiples of 30 degrees where the sine is rational.
  private static double degreeSine(double degrees) {
    if (degrees < 0) {
      return 0 - degreeSine(-degrees);
    }
    double turn = degrees % 360;
    if (turn == 0 || turn == 180) {
      return 0;
    }
    if (turn == 30 || turn == 150) {
      return 0.5;
    }
    if (turn == 210 || turn == 330) {
      return -0.5;
    }
    return turn == 90 ? 1 : turn == 270 ? -1 : Math.sin(Math.toRadians(turn));
  }

  private static void registerIntegers(FunctionRegistry registry) {
    registry.strict(
        "div(numeric,numeric) numeric",
        (a, _) -> NumericArithmetic.divideToInteger(numeric(a, 0), numeric(a, 1)));
    for (String type : List.of("int4", "int8")) {
      String pair = "(" + type + "," + type + ") " + type;
      registry.strict(
          "gcd" + pair,
          (a, site) -> fit(big(integer(a, 0)).gcd(big(integer(a, 1))), site.result()));
      registry.strict(
          "lcm" + pair,
          (a, site) -> fit(leastMultiple(big(integer(a, 0)), big(integer(a, 1))), site.result()));
    }
    registry.strict(
        "gcd(numeric,numeric) numeric",
        (a, _) -> onDigits(numeric(a, 0), numeric(a, 1), MathFunctions::greatestDivisor));
    registry.strict(
        "lcm(numeric,numeric) numeric",
        (a, _) -> onDigits(numeric(a, 0), numeric(a, 1), MathFunctions::leastMultiple));
    registry.strict(
        "factorial(int8) numeric",
        (a, _) -> {
          long n = integer(a, 0);
          if (n < 0) {
            throw new SqlException(
                SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "factorial of a negative number is undefined");
          }
          if (n > 32_177) {
            throw new SqlException(
                SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "value overflows numeric format");
          }
          BigInteger product = BigInteger.ONE;
          for (long i = 2; i <= n; i++) {
            Work.checkpoint();
            product = product.multiply(big(i));
          }
          return Numeric.of(product);
        });
    registry.strict(
        "bit_count(bytea) int8",
        (a, _) -> {
          long count = 0;
          for (byte next : Arguments.bytes(a, 0)) {
            count += Integer.bitCount(next & 0xff);
          }
          return count;
        });
  }

  /// The JDK takes seconds for the longest numbers, so Euclid's steps shorten them first.
  private static BigInteger greatestDivisor(BigInteger x, BigInteger y) {
    BigInteger larger = x;
    BigInteger smaller = y;
    while (smaller.bitLength() > Short.MAX_VALUE) {
      Work.checkpoint();
      BigInteger rest = larger.remainder(smaller);
      larger = smaller;
      smaller = rest;
    }
    return larger.gcd(smaller);
  }

  private static BigInteger leastMultiple(BigInteger x, BigInteger y) {
    return x.signum() == 0 ? x : x.divide(greatestDivisor(x, y)).multiply(y).abs();
  }

  /// Applies the operation to both numbers as integers at the larger of their scales.
  private static Numeric onDigits(Numeric x, Numeric y, BinaryOperator<BigInteger> operation) {
    if (!x.isFinite() || !y.isFinite()) {
      return Numeric.NAN;
    }
    int scale = Math.max(x.scale(), y.scale());
    BigInteger digits =
        operation.apply(
            x.value().setScale(scale).unscaledValue(), y.value().setScale(scale).unscaledValue());
    return NumericArithmetic.checked(new BigDecimal(digits, scale));
  }

  private static BigInteger big(long value) {
    return BigInteger.valueOf(value);
  }

  private static Long fit(BigInteger value, SqlType type) {
    if (value.bitLength() > 63) {
      throw CheckedArithmetic.integerOutOfRange(type);
    }
    return CheckedArithmetic.checkedInteger(value.longValue(), type);
  }

  private static void registerBuckets(FunctionRegistry registry) {
    registry.strict(
        "width_bucket(float8,float8,float8,int4) int4",
        (a, _) -> {
          double x = real(a, 0);
          double low = real(a, 1);
          double high = real(a, 2);
          requireBounds(
              Double.isNaN(x) || Double.isNaN(low) || Double.isNaN(high),
              Double.isFinite(low) && Double.isFinite(high));
          return bucket(
              new BigDecimal(clamp(x)), new BigDecimal(low), new BigDecimal(high), small(a, 3));
        });
    registry.strict(
        "width_bucket(numeric,numeric,numeric,int4) int4",
        (a, _) -> numericBucket(numeric(a, 0), numeric(a, 1), numeric(a, 2), small(a, 3)));
    registry.strict(
        "width_bucket(anycompatible,anycompatiblearray) int4",
        (a, site) -> {
          if (Arguments.array(a, 1).dimensions().size() > 1) {
            throw new SqlException(
                SqlState.ARRAY_SUBSCRIPT_ERROR, "thresholds must be one-dimensional array");
          }
          long place = 0;
          for (Object bound : Arguments.array(a, 1).values()) {
            if (bound == null) {
              throw new SqlException(
                  SqlState.NULL_VALUE_NOT_ALLOWED, "thresholds array must not contain NULLs");
            }
            if (Comparisons.compare(Arguments.value(a, 0), bound, site.arguments().getFirst())
                < 0) {
              break;
            }
            place++;
          }
          return place;
        });
  }

  private static Long numericBucket(Numeric x, Numeric low, Numeric high, int count) {
    requireBounds(x.isNaN() || low.isNaN() || high.isNaN(), low.isFinite() && high.isFinite());
    BigDecimal beyond = low.value().abs().add(high.value().abs()).add(BigDecimal.ONE);
    BigDecimal place = x.isFinite() ? x.value() : beyond.multiply(BigDecimal.valueOf(x.signum()));
    return bucket(place, low.value(), high.value(), count);
  }

  private static void requireBounds(boolean anyNaN, boolean finite) {
    if (anyNaN) {
      throw badBucket("operand, lower bound, and upper bound cannot be NaN");
    }
    if (!finite) {
      throw badBucket("lower and upper bounds must be finite");
    }
  }

  private static double clamp(double x) {
    return Math.max(-Double.MAX_VALUE, Math.min(Double.MAX_VALUE, x));
  }

  private static SqlException badBucket(String message) {
    return new SqlException(SqlState.INVALID_ARGUMENT_FOR_WIDTH_BUCKET, message);
  }

  private static Long bucket(BigDecimal x, BigDecimal low, BigDecimal high, int count) {
    if (count <= 0) {
      throw badBucket("count must be greater than zero");
    }
    int order = low.compareTo(high);
    if (order == 0) {
      throw badBucket("lower bound cannot equal upper bound");
    }
    BigDecimal distance = order < 0 ? x.subtract(low) : low.subtract(x);
    BigDecimal width = high.subtract(low).abs();
    if (distance.signum() < 0) {
      return 0L;
    }
    if (distance.compareTo(width) >= 0) {
      if (count == Integer.MAX_VALUE) {
        throw new SqlException(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "integer out of range");
      }
      return count + 1L;
    }
    return distance.multiply(BigDecimal.valueOf(count)).divideToIntegralValue(width).longValue()
        + 1;
  }

  /// Returns 0 for NaN, as PostgreSQL does.
  private static double sign(double value) {
    return value > 0 ? 1 : value < 0 ? -1 : 0;
  }

  /// Adding 0.0 turns -0.0 into 0.0.
  private static double exactAt45(double degrees, double ratio) {
    return degrees % 45 == 0 ? Math.rint(ratio) + 0.0 : ratio;
  }
}
