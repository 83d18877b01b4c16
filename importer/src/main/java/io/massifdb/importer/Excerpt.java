package io.massifdb.importer;

import io.massifdb.shell.input.SqlToken;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Shows the parts of a statement by which a person finds it, and finds its fault.
final class Excerpt {
  private static final int LABEL_LENGTH_MAX = 120;
  private static final int MARGIN_MAX = 60;

  /// What a message may repeat of a statement: a quoted text, a called name, or a key word.
  private static final Pattern MENTION =
      Pattern.compile("(?<=\")[^\"\\s][^\"]*(?=\")|\\w+(?=\\()|\\b[A-Z_]{3,}\\b");

  /// A user mapping holds the password of another server.
  private static final Pattern PASSWORD = Pattern.compile("(?i)(password\\W{1,3})'(?:[^']|'')*+'");

  private Excerpt() {}

  /// The beginning of a statement.
  static String label(String statement) {
    String flat = masked(statement).replaceAll("\\s+", " ");
    return flat.length() <= LABEL_LENGTH_MAX ? flat : flat.substring(0, LABEL_LENGTH_MAX) + "...";
  }

  /// The failure with the statement's beginning and, unless that shows all, its faulty part.
  static String refusal(String statement, ImportException failure) {
    String label = label(statement);
    int at =
        failure.position() > 0
                && failure.position() <= statement.codePointCount(0, statement.length())
            ? statement.offsetByCodePoints(0, failure.position() - 1)
            : mentioned(statement, 0, failure.text());
    return failure.during(label).text() + (label.endsWith("...") ? around(statement, at) : "");
  }

  /// Returns where the text, from an offset on, has something that the message names, or -1.
  static int mentioned(String text, int from, String message) {
    List<SqlToken> tokens = SqlToken.all(text);
    for (String mention : MENTION.matcher(message).results().map(MatchResult::group).toList()) {
      String name = mention.substring(mention.lastIndexOf('.') + 1);
      for (SqlToken token : tokens) {
        if (token.start() >= from && (token.is(name) || token.value().equals(name))) {
          return token.start();
        }
      }
    }
    return -1;
  }

  /// The end of a finding, with the line at the offset. It is empty for a negative offset.
  static String around(String text, int at) {
    if (at < 0) {
      return "";
    }
    String shown = masked(text);
    int start = shown.lastIndexOf('\n', at - 1) + 1;
    int end = (shown + "\n").indexOf('\n', at);
    int from = Math.max(start, at - MARGIN_MAX);
    int to = Math.min(end, at + MARGIN_MAX);
    return "; line %s: %s%s%s"
        .formatted(
            1 + shown.substring(0, start).chars().filter(c -> c == '\n').count(),
            from > start ? "..." : "",
            shown.substring(from, to).strip(),
            to < end ? "..." : "");
  }

  /// Keeps the length, so that offsets stay right.
  private static String masked(String text) {
    return PASSWORD
        .matcher(text)
        .replaceAll(found -> "$1'" + "*".repeat(found.end() - found.end(1) - 2) + "'");
  }
}
