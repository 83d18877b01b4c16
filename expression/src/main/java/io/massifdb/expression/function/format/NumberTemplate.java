package io.massifdb.expression.function.format;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.datetime.DateTimeText;
import io.massifdb.expression.datetime.TemplateTexts;
import io.massifdb.expression.function.format.NumberPattern.Element;
import io.massifdb.expression.function.format.NumberPattern.Kind;
import io.massifdb.expression.value.Numeric;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;

/// to_char for numbers. It rounds the number to text, then copies that text into the digit
/// positions of the template and places the sign as PostgreSQL does.
final class NumberTemplate {
  private static final int ROMAN_WIDTH = 15;

  private final NumberPattern pattern;
  private final boolean compact;
  private final boolean negative;
  private final boolean brackets;
  private final String digits;

  /// The positions before the first digit.
  private final int padding;

  /// With FM, the index in `digits` after which zeros are dropped; otherwise -1.
  private final int lastKept;

  /// The position after which a trailing sign stands.
  private final int lastPosition;

  private final StringBuilder out = new StringBuilder();
  private int position;
  private int next;
  private boolean signWritten;
  private boolean afterDigit;

  /// @param number without its sign
  /// @param decimals of the number, which may be fewer than the template has
  private NumberTemplate(NumberPattern pattern, String number, boolean negative, int decimals) {
    this.pattern = pattern;
    this.negative = negative;
    this.compact = pattern.has(Kind.COMPACT);
    this.brackets = pattern.has(Kind.BRACKETS) && (negative || !compact);
    int whole = number.contains(".") ? number.indexOf('.') : number.length();
    this.padding = Math.max(0, pattern.wholeDigits() - whole);
    this.digits =
        whole > pattern.wholeDigits()
            ? "#".repeat(pattern.wholeDigits()) + "." + "#".repeat(decimals)
            : number;
    this.signWritten =
        pattern.hasFixedSign()
            ? pattern.has(Kind.MINUS) || pattern.has(Kind.EITHER_SIGN)
            : !negative && compact && !pattern.has(Kind.SIGN);
    this.lastKept = compact && pattern.has(Kind.POINT) ? lastKept() : -1;
    this.lastPosition =
        pattern.wholeDigits()
            + decimals
            + (pattern.has(Kind.POINT) ? 1 : 0)
            - (signWritten && padding == 0 ? 2 : 1);
  }

  private int lastKept() {
    if (!digits.contains(".")) {
      return -1;
    }
    int last = digits.length() - 1;
    while (digits.charAt(last) == '0' && last > pattern.zerosEnd() - padding) {
      last--;
    }
    return last;
  }

  /// PostgreSQL prints the exponent form of an `integer` through a float, so a half rounds to even.
  static String formatInt4(long value, String template) {
    return format(BigDecimal.valueOf(value), NumberPattern.of(template), RoundingMode.HALF_EVEN);
  }

  static String format(Numeric value, String template) {
    NumberPattern pattern = NumberPattern.of(template);
    if (value.isFinite()) {
      return format(value.value(), pattern, RoundingMode.HALF_UP);
    }
    if (pattern.has(Kind.ROMAN)) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "RN does not support NaN and infinity");
    }
    return notFinite(value.doubleValue(), pattern, pattern.decimals());
  }

  /// Formats a float as C does: rounded from its exact value, keeping the sign of zero, and with no
  /// more digits than the type holds.
  ///
  /// @param digitsMax 6 for real, 15 for double precision
  static String format(double value, int digitsMax, String template) {
    NumberPattern pattern = NumberPattern.of(template);
    double product = value * Math.pow(10, pattern.shift());
    double shifted = digitsMax == 6 ? (float) product : product;
    if (!Double.isFinite(shifted)) {
      int length = Double.isNaN(shifted) ? "NaN".length() : "Infinity".length();
      return notFinite(shifted, pattern, Math.clamp(digitsMax - length, 0, pattern.decimals()));
    }
    if (pattern.has(Kind.ROMAN) || pattern.has(Kind.EXPONENT)) {
      return format(new BigDecimal(value), pattern, RoundingMode.HALF_EVEN);
    }
    BigDecimal exact = new BigDecimal(Math.abs(shifted));
    int whole = exact.setScale(0, RoundingMode.HALF_EVEN).precision();
    int decimals = Math.clamp(digitsMax - whole, 0, pattern.decimals());
    String number = exact.setScale(decimals, RoundingMode.HALF_EVEN).toPlainString();
    return new NumberTemplate(pattern, number, Math.copySign(1, value) < 0, decimals).format();
  }

  private static String format(BigDecimal value, NumberPattern pattern, RoundingMode rounding) {
    if (pattern.has(Kind.ROMAN)) {
      return roman(value.setScale(0, rounding).doubleValue(), pattern);
    }
    if (pattern.has(Kind.EXPONENT)) {
      BigDecimal rounded = value.round(new MathContext(pattern.decimals() + 1, rounding));
      return String.format(
          Locale.ROOT, "% ." + pattern.decimals() + "e", rounded.stripTrailingZeros());
    }
    BigDecimal rounded =
        value.movePointRight(pattern.shift()).setScale(pattern.decimals(), rounding);
    return new NumberTemplate(
            pattern, rounded.abs().toPlainString(), rounded.signum() < 0, pattern.decimals())
        .format();
  }

  private static String notFinite(double value, NumberPattern pattern, int decimals) {
    if (pattern.has(Kind.ROMAN)) {
      return roman(value, pattern);
    }
    if (pattern.has(Kind.EXPONENT)) {
      return " " + "#".repeat(pattern.wholeDigits()) + "." + "#".repeat(pattern.decimals() + 4);
    }
    String word = Double.isNaN(value) ? "NaN" : "Infinity";
    return new NumberTemplate(pattern, word, value < 0, decimals).format();
  }

  private String format() {
    for (Element element : pattern.elements()) {
      switch (element.kind()) {
        case NINE, ZERO, POINT -> {
          if (!appendPosition(element.kind())) {
            return out.toString();
          }
        }
        case GROUP -> out.append(afterDigit ? "," : blank());
        case CURRENCY -> out.append(' ');
        case MINUS -> out.append(negative ? "-" : blank());
        case PLUS -> out.append(negative ? blank() : "+");
        case EITHER_SIGN -> out.append(sign());
        case ORDINAL -> appendOrdinal(element.text());
        case LITERAL -> out.append(element.text());
        case SIGN, BRACKETS, ROMAN, SHIFT, EXPONENT, COMPACT, NOTHING -> {}
      }
    }
    return out.toString();
  }

  private String blank() {
    return compact ? "" : " ";
  }

  private char sign() {
    return negative ? '-' : '+';
  }

  private void appendOrdinal(String written) {
    if (negative || digits.startsWith("#") || pattern.has(Kind.POINT)) {
      return;
    }
    if (!DateTimeText.isDigit(digits.charAt(digits.length() - 1))) {
      throw new SqlException(
          SqlState.INVALID_TEXT_REPRESENTATION, "\"" + digits + "\" is not a number");
    }
    out.append(TemplateTexts.ordinal(digits, written));
  }

  /// Fills the position of a digit or of the point. Returns false when the number has no digit left
  /// for it, which ends the output.
  private boolean appendPosition(Kind kind) {
    boolean zeroFilled = pattern.firstZero() >= 0 && pattern.firstZero() <= position;
    // The 0 of 0.5 is printed only on request, or when nothing else would be.
    boolean optionalZero = pattern.firstZero() < 0 && next == 0 && digits.startsWith("0.");
    boolean noDecimals = lastKept >= 0 && digits.charAt(lastKept) == '.';
    if (!signWritten && (position >= padding || zeroFilled) && (!optionalZero || noDecimals)) {
      appendLeadingSign();
    }
    afterDigit = false;
    if (position < padding) {
      out.append(zeroFilled ? "0" : blank());
      afterDigit = zeroFilled;
    } else {
      boolean dropped = lastKept >= 0 && next > lastKept && kind != Kind.ZERO;
      if (optionalZero) {
        out.append(noDecimals ? "0" : blank());
      } else if (!dropped && next == digits.length()) {
        return false;
      } else if (!dropped) {
        out.append(digits.charAt(next));
        afterDigit = digits.charAt(next) != '.';
      }
      next = Math.min(next + 1, digits.length());
    }
    if (position++ == lastPosition && next != lastKept) {
      appendTrailingSign();
    }
    return true;
  }

  private void appendLeadingSign() {
    if (!pattern.has(Kind.SIGN)) {
      out.append(negative ? (brackets ? "<" : "-") : blank());
    } else if (pattern.signLeads()) {
      out.append(sign());
    }
    signWritten = true;
  }

  private void appendTrailingSign() {
    if (brackets && signWritten) {
      out.append(negative ? '>' : ' ');
    } else if (pattern.has(Kind.SIGN) && !pattern.signLeads()) {
      out.append(sign());
    }
  }

  private static String roman(double value, NumberPattern pattern) {
    String numeral = value >= 1 && value <= 3999 ? numeral((int) value) : "#".repeat(ROMAN_WIDTH);
    boolean compact = pattern.has(Kind.COMPACT);
    StringBuilder out = new StringBuilder();
    for (Element element : pattern.elements()) {
      if (element.kind() == Kind.ROMAN) {
        out.repeat(' ', compact ? 0 : ROMAN_WIDTH - numeral.length());
        out.append(element.text().equals("rn") ? numeral.toLowerCase(Locale.ROOT) : numeral);
      } else if (element.kind() == Kind.LITERAL) {
        out.append(element.text());
      }
    }
    return out.toString();
  }

  private static String numeral(int value) {
    int[] sizes = {1000, 900, 500, 400, 100, 90, 50, 40, 10, 9, 5, 4, 1};
    String[] names = {"M", "CM", "D", "CD", "C", "XC", "L", "XL", "X", "IX", "V", "IV", "I"};
    StringBuilder text = new StringBuilder();
    int rest = value;
    for (int i = 0; i < sizes.length; i++) {
      text.repeat(names[i], rest / sizes[i]);
      rest %= sizes[i];
    }
    return text.toString();
  }
}
