package io.massifdb.expression.function.regex;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;

/// Turns a pattern of SIMILAR TO into a regular expression: `%` and `_` as in LIKE, `| * + ? {} ()
/// []` as in regular expressions, all else literal.
final class SimilarPattern {
  private SimilarPattern() {}

  static String translate(String pattern, String escape) {
    if (escape.codePointCount(0, escape.length()) > 1) {
      throw new SqlException(SqlState.INVALID_ESCAPE_SEQUENCE, "invalid escape string");
    }
    StringBuilder out = new StringBuilder("^(?:");
    boolean inBracket = false;
    for (int i = 0; i < pattern.length(); i++) {
      char c = pattern.charAt(i);
      if (!escape.isEmpty() && c == escape.charAt(0) && i + 1 < pattern.length()) {
        char next = pattern.charAt(++i);
        out.append(Character.isLetterOrDigit(next) ? "" : "\\").append(next);
      } else if (inBracket) {
        inBracket = c != ']';
        out.append(c == '\\' ? "\\\\" : Character.toString(c));
      } else {
        inBracket = c == '[';
        out.append(element(c));
      }
    }
    return out.append(")$").toString();
  }

  /// The pattern of `SUBSTRING(text SIMILAR pattern ESCAPE '#')`: what stands between two `#"` is
  /// the first group, and what is before it matches as little as it can.
  static String translateParts(String pattern, String escape) {
    String[] parts = pattern.split(java.util.regex.Pattern.quote(escape + '"'), -1);
    if (parts.length > 3) {
      throw new SqlException(
          new SqlState("2200C"),
          "SQL regular expression may not contain more than two escape-double-quote separators");
    }
    if (parts.length == 1) {
      return "(" + translate(pattern, escape) + ")";
    }
    return "^"
        + middle(parts[0], escape).replace(".*", ".*?")
        + "("
        + middle(parts[1], escape)
        + ")"
        + middle(parts.length > 2 ? parts[2] : "", escape)
        + "$";
  }

  private static String middle(String pattern, String escape) {
    String whole = translate(pattern, escape);
    return whole.substring(1, whole.length() - 1);
  }

  private static String element(char c) {
    return switch (c) {
      case '%' -> ".*";
      case '_' -> ".";
      case '(' -> "(?:";
      case '\\', '.', '^', '$' -> "\\" + c;
      default -> Character.toString(c);
    };
  }
}
