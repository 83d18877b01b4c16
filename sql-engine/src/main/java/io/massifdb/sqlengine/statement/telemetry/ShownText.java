package io.massifdb.sqlengine.statement.telemetry;

import io.massifdb.kvapi.admission.StopSignal;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlfrontend.lexer.Abridgement;
import io.massifdb.sqlfrontend.lexer.Redaction;
import io.massifdb.sqlfrontend.lexer.SecretWords;
import java.util.Set;
import java.util.regex.Pattern;

/// Prepares a statement's text for logs and traces: shortened, and without passwords.
final class ShownText {
  static final int CHARS_MAX = 8192;
  static final String WITHHELD = "(withheld: it may hold a password)";

  /// Redaction keeps an object for each token, so it gets only the beginning of a longer text.
  private static final int REDACTED_MAX = 64 << 10;

  private static final Pattern SECRET =
      Pattern.compile("passw|pwd|secret|crypt|passphrase|s3://", Pattern.CASE_INSENSITIVE);

  /// The SQLSTATE classes that only a well-formed statement can end with. In a malformed one a
  /// password may be anywhere, even unquoted.
  private static final Set<String> WELL_FORMED = Set.of("00", "23", "40", "55", "57");

  private ShownText() {}

  static String of(String sql, SqlStateCode outcome) {
    // Redaction misses a misspelled PASSWORD, so text with a syntax error is never shown.
    if (outcome.isSyntaxError()) {
      return WITHHELD;
    }
    if (!SECRET.matcher(sql).find() && !SecretWords.occurIn(sql)) {
      return Abridgement.of(sql, CHARS_MAX);
    }
    if (!WELL_FORMED.contains(outcome.code().substring(0, 2))) {
      return WITHHELD;
    }
    // The lexer would give up on a statement that was cancelled.
    try (var _ = Work.stoppedOnlyBy(StopSignal.NEVER)) {
      String head = sql.substring(0, Math.min(sql.length(), REDACTED_MAX));
      String cut = head.length() < sql.length() ? "..." : "";
      return Redaction.redact(head)
          .map(text -> Abridgement.of(text + cut, CHARS_MAX))
          .orElse(WITHHELD);
    }
  }
}
