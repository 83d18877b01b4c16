package io.massifdb.expression.regex;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.memory.LongLoop;
import java.util.ArrayList;
import java.util.List;

/// Turns a pattern of SIMILAR TO into a regular expression: `%` and `_` as in LIKE, `| * + ? {} ()
/// []` and escaped letters as in regular expressions, all else literal.
public final class SimilarPattern {
  private SimilarPattern() {}

  public static String translate(String pattern, String escape) {
    List<String> parts = parts(pattern, escape);
    return parts.size() == 1 ? "^(?:" + parts.getFirst() + ")$" : withGroup(parts);
  }

  /// The pattern of `SUBSTRING(text SIMILAR pattern ESCAPE '#')`: what stands between two `#"` is
  /// the first group, and what is before it matches as little as it can.
  public static String translateParts(String pattern, String escape) {
    List<String> parts = parts(pattern, escape);
    return parts.size() == 1 ? "^(" + parts.getFirst() + ")$" : withGroup(parts);
  }

  private static String withGroup(List<String> parts) {
    if (parts.size() > 3) {
      throw new SqlException(
          new SqlState("2200C"),
          "SQL regular expression may not contain more than two escape-double-quote separators");
    }
    return "^(?:%s){1,1}?(%s){1,1}(?:%s)$"
        .formatted(parts.get(0), parts.get(1), parts.size() > 2 ? parts.get(2) : "");
  }

  /// Translates the pattern, and splits it at each escaped double quote.
  private static List<String> parts(String pattern, String escape) {
    if (escape.codePointCount(0, escape.length()) > 1) {
      throw new SqlException(SqlState.INVALID_ESCAPE_SEQUENCE, "invalid escape string");
    }
    List<String> parts = new ArrayList<>();
    StringBuilder out = new StringBuilder();
    // A named class nests brackets, and a closing bracket is literal as the first member.
    int brackets = 0;
    int firstMember = -1;
    LongLoop loop = new LongLoop();
    for (int i = 0; i < pattern.length(); i++) {
      loop.turn();
      char c = pattern.charAt(i);
      if (!escape.isEmpty() && pattern.startsWith(escape, i)) {
        i += escape.length();
        if (brackets == 0 && pattern.startsWith("\"", i)) {
          parts.add(out.toString());
          out.setLength(0);
        } else if (i < pattern.length()) {
          out.append('\\').append(pattern.charAt(i));
        }
      } else if (brackets > 0) {
        if (c == '[') {
          brackets++;
        } else if (c == ']' && i > firstMember) {
          brackets--;
        }
        out.append(c == '\\' ? "\\\\" : Character.toString(c));
      } else {
        if (c == '[') {
          brackets = 1;
          firstMember = pattern.startsWith("^", i + 1) ? i + 2 : i + 1;
        }
        out.append(element(c));
      }
    }
    parts.add(out.toString());
    return parts;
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
