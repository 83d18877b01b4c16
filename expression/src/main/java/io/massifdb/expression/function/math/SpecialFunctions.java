package io.massifdb.expression.function.math;

import static io.massifdb.expression.function.Arguments.real;
import static java.math.BigDecimal.ONE;
import static java.math.BigDecimal.TWO;

import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.value.CheckedArithmetic;
import io.massifdb.expression.value.Transcendental;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.function.DoubleUnaryOperator;

/// The error function and the gamma function. They compute with more digits than a double has and
/// round once, so every node gives the same result on every processor.
public final class SpecialFunctions {
  private static final MathContext DIGITS = new MathContext(36);
  private static final BigDecimal HALF = new BigDecimal("0.5");
  private static final BigDecimal PI = new BigDecimal("3.14159265358979323846264338327950288420");
  private static final BigDecimal ROOT_OF_PI = PI.sqrt(DIGITS);
  private static final BigDecimal LOG_OF_ROOT_OF_2PI = ln(PI.multiply(TWO)).multiply(HALF);

  /// From here on, `erfc` uses a continued fraction. Below, `1 - erf` keeps enough digits.
  private static final double FRACTION_FROM = 4;

  private static final int FRACTION_TERMS = 60;

  /// From here on, `erfc` is below the least double.
  private static final double VANISHES_FROM = 28;

  /// From here on, Stirling's series is exact to 28 digits.
  private static final BigDecimal STIRLING_FROM = BigDecimal.valueOf(40);

  /// The coefficients of Stirling's series, as numerators and denominators.
  private static final int[][] STIRLING = {
    {1, 12},
    {-1, 360},
    {1, 1260},
    {-1, 1680},
    {1, 1188},
    {-691, 360_360},
    {1, 156},
    {-3617, 122_400}
  };

  /// No double has a logarithm of this size.
  private static final BigDecimal LOG_MAX = BigDecimal.valueOf(750);

  private SpecialFunctions() {}

  public static void register(FunctionRegistry registry) {
    register(registry, "erf", SpecialFunctions::erf);
    register(registry, "erfc", SpecialFunctions::erfc);
    register(registry, "gamma", SpecialFunctions::gamma);
    register(registry, "lgamma", SpecialFunctions::lgamma);
  }

  private static void register(FunctionRegistry registry, String name, DoubleUnaryOperator code) {
    registry
        .strict(
            name + "(float8) float8",
            (a, _) -> Double.isNaN(real(a, 0)) ? Double.NaN : code.applyAsDouble(real(a, 0)))
        .newerThan15();
  }

  private static double erf(double x) {
    double size = Math.abs(x);
    return Math.copySign(
        (size < FRACTION_FROM ? integral(size) : ONE.subtract(tail(size))).doubleValue(), x);
  }

  private static double erfc(double x) {
    double size = Math.abs(x);
    BigDecimal tail = size < FRACTION_FROM ? ONE.subtract(integral(size), DIGITS) : tail(size);
    return (x < 0 ? TWO.subtract(tail) : tail).doubleValue();
  }

  /// Computes `erf` by its Maclaurin series.
  private static BigDecimal integral(double size) {
    BigDecimal power = new BigDecimal(size, DIGITS);
    BigDecimal factor = power.pow(2, DIGITS).negate();
    BigDecimal least = power.scaleByPowerOfTen(-DIGITS.getPrecision());
    BigDecimal sum = power;
    for (int n = 1; power.abs().compareTo(least) > 0; n++) {
      power = power.multiply(factor).divide(BigDecimal.valueOf(n), DIGITS);
      sum = sum.add(power.divide(BigDecimal.valueOf(2L * n + 1), DIGITS), DIGITS);
    }
    return sum.multiply(TWO).divide(ROOT_OF_PI, DIGITS);
  }

  /// Computes `erfc` by Laplace's continued fraction.
  private static BigDecimal tail(double size) {
    if (size >= VANISHES_FROM) {
      return BigDecimal.ZERO;
    }
    BigDecimal x = new BigDecimal(size, DIGITS);
    BigDecimal fraction = x;
    for (int n = FRACTION_TERMS; n > 0; n--) {
      fraction = x.add(HALF.multiply(BigDecimal.valueOf(n)).divide(fraction, DIGITS));
    }
    return Transcendental.exp(x.pow(2).negate(), DIGITS)
        .divide(fraction.multiply(ROOT_OF_PI), DIGITS);
  }

  private static double gamma(double x) {
    if (x == Double.POSITIVE_INFINITY) {
      return x;
    }
    BigDecimal log = logOfGamma(x).min(LOG_MAX).max(LOG_MAX.negate());
    double size = finite(Transcendental.exp(log, DIGITS));
    if (size == 0) {
      throw CheckedArithmetic.underflow();
    }
    return x < 0 && Math.floor(x) % 2 != 0 ? -size : size;
  }

  private static double lgamma(double x) {
    if (Double.isInfinite(x)) {
      return Double.POSITIVE_INFINITY;
    }
    return x == 1 || x == 2 ? 0 : finite(logOfGamma(x));
  }

  /// Returns the logarithm of the absolute value. PostgreSQL reports a pole as an overflow.
  private static BigDecimal logOfGamma(double x) {
    if (x <= 0 && x == Math.rint(x)) {
      throw CheckedArithmetic.overflow();
    }
    BigDecimal z = new BigDecimal(x);
    if (x > 0) {
      return logOfGamma(z);
    }
    // Euler's reflection formula gives the values for negative numbers.
    BigDecimal part = z.subtract(z.setScale(0, RoundingMode.HALF_EVEN)).abs();
    return ln(PI.divide(sine(PI.multiply(part, DIGITS)), DIGITS))
        .subtract(logOfGamma(ONE.subtract(z)), DIGITS);
  }

  private static BigDecimal logOfGamma(BigDecimal positive) {
    BigDecimal z = positive.round(DIGITS);
    BigDecimal skipped = ONE;
    for (; z.compareTo(STIRLING_FROM) < 0; z = z.add(ONE, DIGITS)) {
      skipped = skipped.multiply(z, DIGITS);
    }
    BigDecimal sum = z.subtract(HALF).multiply(ln(z)).subtract(z).add(LOG_OF_ROOT_OF_2PI);
    BigDecimal power = z;
    for (int[] coefficient : STIRLING) {
      BigDecimal divisor = power.multiply(BigDecimal.valueOf(coefficient[1]));
      sum = sum.add(BigDecimal.valueOf(coefficient[0]).divide(divisor, DIGITS), DIGITS);
      power = power.multiply(z).multiply(z, DIGITS);
    }
    return sum.subtract(ln(skipped), DIGITS);
  }

  /// @param angle above 0, and at most a right angle
  private static BigDecimal sine(BigDecimal angle) {
    BigDecimal factor = angle.pow(2, DIGITS).negate();
    BigDecimal least = angle.scaleByPowerOfTen(-DIGITS.getPrecision());
    BigDecimal term = angle;
    BigDecimal sum = angle;
    for (long n = 2; term.abs().compareTo(least) > 0; n += 2) {
      term = term.multiply(factor).divide(BigDecimal.valueOf(n * (n + 1)), DIGITS);
      sum = sum.add(term, DIGITS);
    }
    return sum;
  }

  private static BigDecimal ln(BigDecimal x) {
    return Transcendental.ln(x, DIGITS);
  }

  private static double finite(BigDecimal exact) {
    double rounded = exact.doubleValue();
    if (Double.isInfinite(rounded)) {
      throw CheckedArithmetic.overflow();
    }
    return rounded;
  }
}
