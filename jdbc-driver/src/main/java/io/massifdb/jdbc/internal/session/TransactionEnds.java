package io.massifdb.jdbc.internal.session;

import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;

/// Finds the statements of a text that end a transaction block.
final class TransactionEnds {
  /// A quick test that lets most texts skip tokenizing.
  private static final Pattern CANDIDATE =
      Pattern.compile(
          "(?:\\A|;)\\s*+(?:--|/\\*|commit|end|rollback|abort|prepare)", Pattern.CASE_INSENSITIVE);

  private static final List<String> BODY = List.of("begin", "atomic");

  private TransactionEnds() {}

  static boolean areIn(String sql) {
    if (!CANDIDATE.matcher(sql).find()) {
      return false;
    }
    boolean isInBody = false;
    for (List<String> tokens : SqlTokens.statements(sql)) {
      if (isInBody && tokens.get(0).equals("end")) {
        isInBody = false;
      } else if (isEnd(tokens)) {
        return true;
      } else {
        isInBody |= opensBody(tokens);
      }
    }
    return false;
  }

  private static boolean isEnd(List<String> tokens) {
    return switch (tokens.get(0)) {
      case "commit", "end", "abort" -> true;
      case "rollback" -> !tokens.contains("to");
      // A prepared statement may be called `transaction`.
      case "prepare" -> tokens.indexOf("transaction") == 1 && !tokens.contains("as");
      default -> false;
    };
  }

  /// The body of a routine has semicolons, and its own END follows the last one.
  private static boolean opensBody(List<String> tokens) {
    int at = Collections.indexOfSubList(tokens, BODY);
    return tokens.get(0).equals("create")
        && (tokens.contains("function") || tokens.contains("procedure"))
        && at >= 0
        && tokens.indexOf("end") != at + BODY.size();
  }
}
