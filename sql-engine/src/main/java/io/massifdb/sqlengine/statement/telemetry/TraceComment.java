package io.massifdb.sqlengine.statement.telemetry;

import io.massifdb.kvapi.trace.TraceParent;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the {@code traceparent='...'} that sqlcommenter puts into a comment of a statement. */
final class TraceComment {
  private static final String KEY = "traceparent";
  private static final Pattern ENTRY =
      Pattern.compile("\\b" + KEY + "\\s{0,8}[=:]\\s{0,8}['\"]?([0-9a-zA-Z-]{1,512})");
  private static final Pattern DOLLAR_QUOTE = Pattern.compile("\\$(?:[\\p{L}_][\\p{L}\\d_]*+)?\\$");

  private TraceComment() {}

  /** The first valid one; what stands in a string or a quoted name is data and does not count. */
  static @Nullable TraceParent find(String sql) {
    int last = sql.contains(KEY) ? sql.lastIndexOf(KEY) : -1;
    for (int at = 0; at <= last; ) {
      int end = commentEnd(sql, at);
      if (end == at) {
        at = tokenEnd(sql, at);
        continue;
      }
      TraceParent parent = entry(sql.substring(at, end));
      if (parent != null) {
        return parent;
      }
      at = end;
    }
    return null;
  }

  /** In the text of a comment, or in a setting of the same form. */
  static @Nullable TraceParent entry(String text) {
    Matcher entry = ENTRY.matcher(text);
    return entry.find() ? TraceParent.parse(entry.group(1)) : null;
  }

  /** {@code start} itself if no comment begins there. */
  private static int commentEnd(String sql, int start) {
    int at = start;
    if (sql.startsWith("--", at)) {
      while (at < sql.length() && sql.charAt(at) != '\n' && sql.charAt(at) != '\r') {
        at++;
      }
    } else if (sql.startsWith("/*", at)) {
      at += 2;
      for (int depth = 1; depth > 0 && at < sql.length(); at++) {
        if (sql.startsWith("/*", at) || sql.startsWith("*/", at)) {
          depth += sql.charAt(at) == '/' ? 1 : -1;
          at++;
        }
      }
    }
    return at;
  }

  private static int tokenEnd(String sql, int start) {
    char first = sql.charAt(start);
    if (first == '\'' || first == '"') {
      return quoteEnd(sql, start, false);
    }
    if ((first == 'e' || first == 'E') && sql.startsWith("'", start + 1)) {
      return quoteEnd(sql, start + 1, true);
    }
    if (first == '$') {
      Matcher tag = DOLLAR_QUOTE.matcher(sql).region(start, sql.length());
      if (!tag.lookingAt()) {
        return start + 1;
      }
      int closing = sql.indexOf(tag.group(), tag.end());
      return closing < 0 ? sql.length() : closing + tag.group().length();
    }
    int end = start + 1;
    while (isWord(first) && end < sql.length() && isWord(sql.charAt(end))) {
      end++;
    }
    return end;
  }

  private static boolean isWord(char c) {
    return Character.isLetterOrDigit(c) || c == '_' || c == '$' || c >= 0x80;
  }

  private static int quoteEnd(String sql, int opening, boolean escapes) {
    char quote = sql.charAt(opening);
    for (int at = opening + 1; at < sql.length(); at++) {
      char c = sql.charAt(at);
      boolean doubled = c == quote && at + 1 < sql.length() && sql.charAt(at + 1) == quote;
      if (doubled || (escapes && c == '\\')) {
        at++;
      } else if (c == quote) {
        return at + 1;
      }
    }
    return sql.length();
  }
}
