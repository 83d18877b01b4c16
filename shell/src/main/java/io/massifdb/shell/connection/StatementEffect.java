package io.massifdb.shell.connection;

import io.massifdb.shell.input.SqlToken;
import java.util.List;
import java.util.Set;

/// The effect of a text on the transaction, which decides what a lost connection means.
public enum StatementEffect {
  /// Looks like a plain read, a SET or a BEGIN. It is sent a second time if the server agrees.
  REPEATABLE,
  COMMIT,
  ROLLBACK,
  /// Begins or ends transactions in another way, or among other statements.
  MIXED,
  OTHER;

  private static final Set<String> CONTROL =
      Set.of("BEGIN", "START", "COMMIT", "END", "ROLLBACK", "ABORT");
  private static final Set<String> READS =
      Set.of("SELECT", "TABLE", "VALUES", "SHOW", "SET", "RESET", "BEGIN", "START");

  /// Words before a parenthesis that are known to call nothing that writes.
  private static final Set<String> PURE =
      Set.of(
          "SELECT",
          "FROM",
          "JOIN",
          "ON",
          "USING",
          "WHERE",
          "AND",
          "OR",
          "NOT",
          "IN",
          "EXISTS",
          "ANY",
          "VALUES",
          "CAST",
          "COALESCE",
          "COUNT",
          "SUM",
          "MIN",
          "MAX",
          "AVG");

  public static StatementEffect of(String sql) {
    List<List<String>> statements = SqlToken.statements(sql);
    if (statements.size() != 1) {
      return statements.stream().anyMatch(words -> CONTROL.contains(words.getFirst()))
          ? MIXED
          : OTHER;
    }
    List<String> words = statements.getFirst();
    boolean chains = words.contains("CHAIN") && !words.contains("NO");
    return switch (words.getFirst()) {
      case "COMMIT", "END" -> chains ? MIXED : COMMIT;
      case "ROLLBACK", "ABORT" -> chains || words.contains("TO") ? OTHER : ROLLBACK;
      default -> onlyReads(words) ? REPEATABLE : OTHER;
    };
  }

  private static boolean onlyReads(List<String> words) {
    for (int i = 1; i < words.size(); i++) {
      String before = words.get(i - 1);
      if (words.get(i).equals("(") && new SqlToken(before, 0).isName() && !PURE.contains(before)) {
        return false;
      }
    }
    return READS.contains(words.getFirst()) && !words.contains("INTO");
  }

  /// Whether the server would refuse one of the statements inside of a transaction block.
  public static boolean needsOwnTransaction(String sql) {
    for (List<String> words : SqlToken.statements(sql)) {
      String start = String.join(" ", words.subList(0, Math.min(4, words.size())));
      if (start.matches(
          "(?s)(VACUUM|(CREATE|DROP) DATABASE|ALTER SYSTEM|DISCARD ALL|.*\\bCONCURRENTLY)\\b.*")) {
        return true;
      }
    }
    return false;
  }
}
