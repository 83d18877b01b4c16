package io.massifdb.expression;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;

/// The templates of to_char for numbers: `9 0 . , D G S MI PL SG PR $ L FM RN TH`. `V EEEE`.
final class NumberTemplate {
  private final String template;
  private final boolean fill;
  private final boolean negative;
  private final String whole;
  private final String fraction;
  private final int firstShown;
  private final boolean overflow;
  private final boolean ownSign;
  private final StringBuilder out = new StringBuilder();
  private int position;
  private int decimal = -1;
  private boolean signWritten;

  /// @param digits with the decimals to show, which may be fewer than the template has; or NaN
  private NumberTemplate(String digits, boolean negative, String template) {
    String upper = template.toUpperCase(Locale.ROOT);
    this.fill = !upper.contains("FM");
    this.template = upper.replace("FM", "");
    this.negative = negative;
    int point = pointOf(this.template);
    String wholePart = point < 0 ? this.template : this.template.substring(0, point);
    int wholeDigits = countDigits(wholePart);
    int decimals = decimals(this.template);
    int dot = digits.indexOf('.');
    String integral = dot < 0 ? digits : digits.substring(0, dot);
    this.fraction = dot < 0 ? "" : digits.substring(dot + 1);
    boolean zero = integral.equals("0");
    this.overflow = !zero && integral.length() > wholeDigits;
    String significant = zero && (decimals > 0 || wholeDigits == 0) ? "" : integral;
    this.whole = "0".repeat(Math.max(0, wholeDigits - significant.length())) + significant;
    int firstZero = firstZero(wholePart);
    int firstDigit = wholeDigits - significant.length();
    this.firstShown = firstZero < 0 ? firstDigit : Math.min(firstZero, firstDigit);
    this.ownSign =
        upper.contains("S") || upper.contains("MI") || upper.contains("PR") || upper.contains("PL");
  }

  private static int pointOf(String template) {
    for (int i = 0; i < template.length(); i++) {
      if (template.charAt(i) == '.' || template.charAt(i) == 'D') {
        return i;
      }
    }
    return -1;
  }

  private static int countDigits(String template) {
    return (int) template.chars().filter(c -> c == '9' || c == '0').count();
  }

  private static int firstZero(String wholePart) {
    int zero = wholePart.indexOf('0');
    return zero < 0 ? -1 : countDigits(wholePart.substring(0, zero));
  }

  static int decimals(String template) {
    int point = pointOf(template);
    return point < 0 ? 0 : countDigits(template.substring(point));
  }

  static String format(BigDecimal value, String template) {
    String upper = template.toUpperCase(Locale.ROOT);
    if (upper.contains("RN")) {
      return roman(value, upper);
    }
    if (upper.contains("EEEE")) {
      return scientific(value, upper);
    }
    int shift = upper.indexOf('V');
    if (shift >= 0) {
      int digits = countDigits(upper.substring(shift));
      return format(value.movePointRight(digits), upper.replace("V", ""));
    }
    BigDecimal rounded = value.setScale(decimals(upper), RoundingMode.HALF_UP);
    return new NumberTemplate(rounded.abs().toPlainString(), rounded.signum() < 0, template)
        .format();
  }

  /// As C prints it: the nearest to its exact value, a zero with its sign, and no more digits than
  /// it can hold, however many the template has.
  ///
  /// @param digitsMax 6 for real, 15 for double precision
  static String format(double value, int digitsMax, String template) {
    if (!Double.isFinite(value)) {
      return notFinite(value, template);
    }
    String upper = template.toUpperCase(Locale.ROOT);
    int shift = upper.indexOf('V');
    if (upper.contains("RN") || upper.contains("EEEE")) {
      return format(BigDecimal.valueOf(value), template);
    }
    if (shift >= 0) {
      double moved = value * Math.pow(10, countDigits(upper.substring(shift)));
      return format(moved, digitsMax, upper.replace("V", ""));
    }
    BigDecimal exact = new BigDecimal(value);
    int whole = exact.abs().setScale(0, RoundingMode.HALF_EVEN).precision();
    int shown = Math.min(decimals(upper), Math.max(0, digitsMax - whole));
    boolean negative = Math.copySign(1, value) < 0;
    String digits = exact.abs().setScale(shown, RoundingMode.HALF_EVEN).toPlainString();
    return new NumberTemplate(digits, negative, template).format();
  }

  static String format(Numeric value, String template) {
    return value.isFinite()
        ? format(value.value(), template)
        : notFinite(value.doubleValue(), template);
  }

  /// An infinite number is too long for any template.
  private static String notFinite(double value, String template) {
    String upper = template.toUpperCase(Locale.ROOT);
    if (upper.contains("RN") || upper.contains("EEEE")) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "RN and EEEE do not support NaN and infinity");
    }
    String digits = "9".repeat(upper.length() + 1) + "." + "9".repeat(decimals(upper));
    return new NumberTemplate(Double.isNaN(value) ? "NaN" : digits, value < 0, template).format();
  }

  private static String scientific(BigDecimal value, String template) {
    if (!template.matches("[90]*[.D]?[90]*EEEE")) {
      throw new SqlException(SqlState.SYNTAX_ERROR, "\"EEEE\" is incompatible with other formats");
    }
    String text =
        String.format(Locale.ROOT, "%." + decimals(template) + "e", value.stripTrailingZeros());
    return value.signum() < 0 ? text : " " + text;
  }

  private String format() {
    boolean brackets = template.contains("PR");
    for (int i = 0; i < template.length(); i++) {
      String rest = template.substring(i);
      char c = template.charAt(i);
      if (rest.startsWith("MI")
          || rest.startsWith("PL")
          || rest.startsWith("SG")
          || rest.startsWith("PR")
          || rest.startsWith("TH")) {
        appendWord(rest.substring(0, 2));
        i++;
      } else {
        appendCharacter(c, brackets);
      }
    }
    String text = out.toString();
    return fill ? text : stripFraction(text);
  }

  private void appendWord(String word) {
    switch (word) {
      case "MI" -> out.append(negative ? "-" : fill ? " " : "");
      case "PL" -> out.append(negative ? (fill ? " " : "") : "+");
      case "SG" -> out.append(negative ? '-' : '+');
      case "PR" -> out.append(negative ? ">" : fill ? " " : "");
      default -> out.append(negative || overflow || pointOf(template) >= 0 ? "" : ordinal(whole));
    }
  }

  private static String ordinal(String digits) {
    return DateTemplate.ordinal(
            Long.parseLong("0" + digits.substring(Math.max(0, digits.length() - 2))))
        .toUpperCase(Locale.ROOT);
  }

  private void appendCharacter(char c, boolean brackets) {
    switch (c) {
      case '9', '0' -> appendDigit(brackets);
      case '.', 'D' -> {
        appendSign(brackets);
        out.append(fraction.isEmpty() ? "" : ".");
        decimal = 0;
      }
      case ',', 'G' -> {
        if (position > firstShown || decimal > 0 || (overflow && position > 0)) {
          out.append(',');
        } else if (fill) {
          out.append(' ');
        }
      }
      case 'S' -> {
        if (position > 0 || decimal >= 0) {
          out.append(negative ? '-' : '+');
        } else {
          signWritten = false;
        }
      }
      case 'L' -> out.append(' ');
      default -> out.append(c);
    }
  }

  private void appendSign(boolean brackets) {
    if (signWritten) {
      return;
    }
    signWritten = true;
    if (template.startsWith("S") && !template.startsWith("SG")) {
      out.append(negative ? '-' : '+');
    } else if (brackets) {
      out.append(negative ? "<" : fill ? " " : "");
    } else if (!ownSign) {
      out.append(negative ? "-" : fill ? " " : "");
    }
  }

  private void appendDigit(boolean brackets) {
    if (decimal >= 0) {
      if (decimal < fraction.length()) {
        out.append(overflow ? '#' : fraction.charAt(decimal));
      }
      decimal++;
      return;
    }
    if (overflow || position >= firstShown) {
      appendSign(brackets);
      out.append(overflow ? '#' : whole.charAt(position));
    } else if (fill) {
      out.append(' ');
    }
    position++;
  }

  /// With FM, zeros at the end that only a 9 asked for are dropped.
  private String stripFraction(String text) {
    int point = pointOf(template);
    int dot = text.indexOf('.');
    if (point < 0 || dot < 0) {
      return text;
    }
    int lastZero = template.lastIndexOf('0');
    int kept = lastZero > point ? countDigits(template.substring(point, lastZero + 1)) : 0;
    int end = dot + 1 + fraction.length();
    int strip = end;
    while (strip - dot - 1 > kept && text.charAt(strip - 1) == '0') {
      strip--;
    }
    boolean bare = strip == dot + 1 && (dot == 0 || !Character.isDigit(text.charAt(dot - 1)));
    return text.substring(0, dot)
        + (bare ? "0" : "")
        + text.substring(dot, strip)
        + text.substring(end);
  }

  private static String roman(BigDecimal value, String template) {
    boolean fill = !template.contains("FM");
    int number = value.setScale(0, RoundingMode.HALF_UP).intValue();
    if (number < 1 || number > 3999) {
      return "###############";
    }
    int[] sizes = {1000, 900, 500, 400, 100, 90, 50, 40, 10, 9, 5, 4, 1};
    String[] names = {"M", "CM", "D", "CD", "C", "XC", "L", "XL", "X", "IX", "V", "IV", "I"};
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < sizes.length; i++) {
      for (; number >= sizes[i]; number -= sizes[i]) {
        text.append(names[i]);
      }
    }
    return fill ? " ".repeat(15 - text.length()) + text : text.toString();
  }
}
