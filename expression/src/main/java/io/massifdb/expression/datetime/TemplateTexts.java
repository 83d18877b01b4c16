package io.massifdb.expression.datetime;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;

/// Helpers shared by date templates and number templates.
public final class TemplateTexts {
  private static final int LENGTH_MAX = 1 << 16;

  private TemplateTexts() {}

  /// Limits the template's length, because each character allocates an object and may add a digit.
  public static void requireLength(String template) {
    if (template.length() > LENGTH_MAX) {
      throw new SqlException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "a format template can have at most " + LENGTH_MAX + " characters");
    }
  }

  /// Copies one character, or a text in double quotes, and returns the position after it. A
  /// backslash escapes a quote anywhere, and any character within quotes.
  public static int literal(String template, int from, StringBuilder out) {
    if (template.charAt(from) != '"') {
      int at = template.startsWith("\\\"", from) ? from + 1 : from;
      out.appendCodePoint(template.codePointAt(at));
      return template.offsetByCodePoints(at, 1);
    }
    int at = from + 1;
    for (; at < template.length() && template.charAt(at) != '"'; at++) {
      at += template.charAt(at) == '\\' && at + 1 < template.length() ? 1 : 0;
      out.append(template.charAt(at));
    }
    return at + 1;
  }

  /// The English ordinal suffix of a number.
  ///
  /// @param pattern `TH` or `th`, whose case the suffix takes
  public static String ordinal(String digits, String pattern) {
    boolean teen = digits.length() > 1 && digits.charAt(digits.length() - 2) == '1';
    boolean upper = pattern.equals("TH");
    return switch (teen ? '0' : digits.charAt(digits.length() - 1)) {
      case '1' -> upper ? "ST" : "st";
      case '2' -> upper ? "ND" : "nd";
      case '3' -> upper ? "RD" : "rd";
      default -> pattern;
    };
  }
}
