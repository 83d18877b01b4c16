package io.massifdb.expression.value;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.text.SearchedText;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.function.DoubleFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The text forms of `numeric` and of floating-point numbers.
public final class NumberText {
  /// This many digits always fit into a long.
  private static final int SHORT_NUMERIC_LENGTH = 18;

  private static final Pattern DECIMAL =
      Pattern.compile("[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)([eE][+-]?[0-9]+)?");

  private static final int INTEGER_DIGITS_MAX = 131_072;

  private static final int FRACTION_DIGITS_MAX = 16_383;

  private NumberText() {}

  public static Numeric parseNumeric(String text) {
    Numeric small = parseShortNumeric(text);
    if (small != null) {
      return small;
    }
    String plain = NumberSpelling.plain(Texts.trim(text));
    if (DECIMAL.matcher(SearchedText.of(plain)).matches()) {
      int exponent = Math.max(plain.indexOf('e'), plain.indexOf('E'));
      if ((exponent >= 0 && plain.length() - exponent > 7)
          || hasTooManyDigits(plain, exponent < 0 ? plain.length() : exponent)) {
        throw new SqlException(
            SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "value overflows numeric format");
      }
      BigDecimal value = new BigDecimal(plain);
      if ((long) value.precision() - value.scale() > INTEGER_DIGITS_MAX
          || value.scale() > FRACTION_DIGITS_MAX) {
        throw new SqlException(
            SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "value overflows numeric format");
      }
      return Numeric.of(value);
    }
    return switch (plain.toLowerCase(Locale.ROOT)) {
      case "nan" -> Numeric.NAN;
      case "infinity", "+infinity", "inf", "+inf" -> Numeric.INFINITY;
      case "-infinity", "-inf" -> Numeric.NEGATIVE_INFINITY;
      default -> throw SqlType.NUMERIC.invalidInput(text);
    };
  }

  /// Digits with at most a minus and a point, so few that they fit into a long; else null.
  private static @Nullable Numeric parseShortNumeric(String text) {
    int first = text.startsWith("-") ? 1 : 0;
    if (text.length() - first > SHORT_NUMERIC_LENGTH) {
      return null;
    }
    long unscaled = 0;
    int point = -1;
    for (int at = first; at < text.length(); at++) {
      char c = text.charAt(at);
      if (c >= '0' && c <= '9') {
        unscaled = unscaled * 10 + (c - '0');
      } else if (c == '.' && point < 0 && at > first) {
        point = at;
      } else {
        return null;
      }
    }
    int scale = point < 0 ? 0 : text.length() - point - 1;
    return text.length() == first ? null : Numeric.of(first == 0 ? unscaled : -unscaled, scale);
  }

  /// Converting digits takes quadratic time, so they are counted first. Leading zeros cost nothing.
  private static boolean hasTooManyDigits(String number, int end) {
    int first = 0;
    while (first < end && number.charAt(first) < '1') {
      LongLoop.turn(first++);
    }
    return end - first > INTEGER_DIGITS_MAX + FRACTION_DIGITS_MAX + 1;
  }

  /// Reads a `real` or a `double precision`, as the kind says.
  public static double parseFloating(String text, TypeKind kind) {
    String plain = Texts.trim(text);
    Double special = parseSpecial(plain);
    if (special != null) {
      return special;
    }
    if (!DECIMAL.matcher(SearchedText.of(plain)).matches()) {
      throw SqlType.of(kind).invalidInput(text);
    }
    double value = kind == TypeKind.FLOAT4 ? Float.parseFloat(plain) : Double.parseDouble(plain);
    if (Double.isInfinite(value) || (value == 0 && hasDigit(plain))) {
      throw new SqlException(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
          "\"" + plain + "\" is out of range for type " + kind.sqlName());
    }
    return value;
  }

  private static @Nullable Double parseSpecial(String plain) {
    return switch (plain.toLowerCase(Locale.ROOT)) {
      case "nan" -> Double.NaN;
      case "infinity", "+infinity", "inf", "+inf" -> Double.POSITIVE_INFINITY;
      case "-infinity", "-inf" -> Double.NEGATIVE_INFINITY;
      default -> null;
    };
  }

  /// Whether the mantissa has a digit other than 0, so that a value of 0 is an underflow.
  private static boolean hasDigit(String number) {
    for (int i = 0; i < number.length(); i++) {
      char c = number.charAt(i);
      if (c == 'e' || c == 'E') {
        return false;
      }
      if (c >= '1' && c <= '9') {
        return true;
      }
    }
    return false;
  }

  public static String formatDouble(double value) {
    return formatDouble(value, 1);
  }

  public static String formatDouble(double value, int extraDigits) {
    return extraDigits > 0
        ? general(value, ShortestDecimal::ofDouble, 15)
        : rounded(value, 15 + extraDigits);
  }

  public static String formatFloat(double value, int extraDigits) {
    if (extraDigits > 0 && Math.abs(value) >= 1e-3 && Math.abs(value) < 1e6) {
      // Java writes such a number as PostgreSQL does, except for the ".0" of a whole one.
      String java = Float.toString((float) value);
      return java.endsWith(".0") ? java.substring(0, java.length() - 2) : java;
    }
    return extraDigits > 0
        ? general(value, it -> ShortestDecimal.ofFloat((float) it), 6)
        : rounded(value, 6 + extraDigits);
  }

  private static String rounded(double value, int digits) {
    MathContext precision = new MathContext(Math.max(1, digits), RoundingMode.HALF_EVEN);
    return general(value, it -> new BigDecimal(it, precision), precision.getPrecision());
  }

  /// Writes the digits as C's %g does: exponent form below 1e-4 and from 10^plainDigits on.
  private static String general(
      double value, DoubleFunction<BigDecimal> digitsOf, int plainDigits) {
    if (Double.isNaN(value)) {
      return "NaN";
    }
    if (Double.isInfinite(value)) {
      return value > 0 ? "Infinity" : "-Infinity";
    }
    if (value == 0) {
      return 1 / value < 0 ? "-0" : "0";
    }
    BigDecimal decimal = digitsOf.apply(value).stripTrailingZeros();
    int exponent = decimal.precision() - decimal.scale() - 1;
    if (exponent >= -4 && exponent < plainDigits) {
      return decimal.toPlainString();
    }
    String digits = decimal.unscaledValue().abs().toString();
    StringBuilder text = new StringBuilder(value < 0 ? "-" : "").append(digits.charAt(0));
    if (digits.length() > 1) {
      text.append('.').append(digits, 1, digits.length());
    }
    text.append(exponent < 0 ? "e-" : "e+");
    int size = Math.abs(exponent);
    return text.append(size < 10 ? "0" : "").append(size).toString();
  }
}
