package io.massifdb.sqltests.postgresql;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/// What a server made of one statement of the regression suite, as one line of a record.
///
/// @param outcome what is compared: an SQLSTATE, or a digest of the rows and of a write's count
/// @param detail the start of the message or of the rows, for whoever looks for the cause
record RegressionOutcome(String position, String outcome, long millis, String sql, String detail) {
  private static final Pattern ORDERED = Pattern.compile("(?i)\\border\\s+by\\b");
  private static final Pattern EXPLAIN = Pattern.compile("(?i)explain\\b");
  private static final Pattern DATA = Pattern.compile("[=>] |-- (INSERT|UPDATE|DELETE|MERGE) ");
  private static final int TEXT_MAX = 600;

  static RegressionOutcome of(String position, String sql, List<String> answer, long millis) {
    for (String line : answer) {
      if (line.startsWith("ERROR ")) {
        return new RegressionOutcome(
            position, line.substring(0, 11), millis, brief(sql), brief(line.substring(12)));
      }
    }
    List<String> data = answer.stream().filter(it -> DATA.matcher(it).lookingAt()).toList();
    if (data.isEmpty() || EXPLAIN.matcher(sql).lookingAt()) {
      return new RegressionOutcome(position, "ok", millis, brief(sql), "");
    }
    String rows = String.join(" ", isOrdered(sql) ? data : data.stream().sorted().toList());
    CRC32 digest = new CRC32();
    digest.update(rows.getBytes(UTF_8));
    return new RegressionOutcome(
        position,
        "rows %d %x".formatted(data.size(), digest.getValue()),
        millis,
        brief(sql),
        brief(rows));
  }

  /// An ORDER BY in parentheses belongs to a window, an aggregate or a sub-query, and promises no
  /// order of the result.
  private static boolean isOrdered(String sql) {
    StringBuilder outside = new StringBuilder();
    int depth = 0;
    for (int i = 0; i < sql.length(); i++) {
      char c = sql.charAt(i);
      depth += c == '(' ? 1 : c == ')' ? -1 : 0;
      if (depth <= 0) {
        outside.append(c);
      }
    }
    return ORDERED.matcher(outside).find();
  }

  private static String brief(String text) {
    String line = text.replaceAll("\\s+", " ");
    return line.codePointCount(0, line.length()) <= TEXT_MAX
        ? line
        : line.substring(0, line.offsetByCodePoints(0, TEXT_MAX));
  }

  static RegressionOutcome parse(String line) {
    String[] fields = line.split("\t", -1);
    return new RegressionOutcome(
        fields[0], fields[1], Long.parseLong(fields[2]), fields[3], fields[4]);
  }

  String line() {
    return String.join("\t", position, outcome, Long.toString(millis), sql, detail);
  }
}
