package io.massifdb.sqlengine.statement.telemetry;

import io.massifdb.kvapi.trace.TraceParent;
import io.massifdb.sqlfrontend.lexer.SqlScanner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Finds the `traceparent='...'` that sqlcommenter puts into a comment of a statement.
final class TraceComment {
  private static final String KEY = "traceparent";
  private static final Pattern ENTRY =
      Pattern.compile("\\b" + KEY + "\\s{0,8}[=:]\\s{0,8}['\"]?([0-9a-zA-Z-]{1,512})");

  private TraceComment() {}

  /// Returns the first valid entry in a comment. Strings and quoted names are skipped.
  static @Nullable TraceParent find(String sql) {
    if (!sql.contains(KEY)) {
      return null;
    }
    int last = sql.lastIndexOf(KEY);
    SqlScanner scanner = new SqlScanner(sql);
    while (scanner.end() <= last) {
      if (scanner.next() == SqlScanner.Kind.COMMENT) {
        TraceParent parent = entry(sql.substring(scanner.start(), scanner.end()));
        if (parent != null) {
          return parent;
        }
      }
    }
    return null;
  }

  /// Parses the entry in a comment's text, or in a setting of the same form.
  static @Nullable TraceParent entry(String text) {
    Matcher entry = ENTRY.matcher(text);
    return entry.find() ? TraceParent.parse(entry.group(1)) : null;
  }
}
