package io.massifdb.sqlfrontend.lexer;

import io.massifdb.expression.SqlException;
import io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The text of a statement for a log: without comments and string constants, since any of them may
/// hold a password.
public final class Redaction {
  private static final Pattern BACKUP_WORD =
      Pattern.compile("\\b(backups?|restore|schedule)\\b", Pattern.CASE_INSENSITIVE);

  private static final String NEAR = " at or near \"";

  private Redaction() {}

  /// Empty when the text cannot be split into tokens.
  public static Optional<String> redact(String sql) {
    StringBuilder text = new StringBuilder();
    SqlToken previous = null;
    try {
      for (SqlToken token : Lexer.tokens(sql).tokens()) {
        if (previous != null && previous.end < token.start) {
          text.append(' ');
        }
        boolean expiry = previous != null && previous.is("until");
        text.append(isString(token) && !expiry ? "'***'" : token.image);
        previous = token;
      }
    } catch (RuntimeException _) {
      // Also when the statement was cancelled, which the lexer notices.
      return Optional.empty();
    }
    return Optional.of(text.toString());
  }

  /// The text, [#redact]ed if it may hold a password or the secrets of a backup's storage.
  public static String withoutSecrets(String statement) {
    if (SecretWords.occurIn(statement)) {
      return redact(statement).orElse("");
    }
    if (starts(statement, "backup") || starts(statement, "restore")) {
      return redact(statement).orElse("");
    }
    boolean maybe =
        starts(statement, "show") || starts(statement, "create") || starts(statement, "alter");
    if (!maybe || !BACKUP_WORD.matcher(statement).find()) {
      return statement;
    }
    String redacted = redact(statement).orElse("");
    Matcher word = BACKUP_WORD.matcher(redacted);
    boolean second = word.find() && word.start() == redacted.indexOf(' ') + 1;
    return second || redacted.isEmpty() ? redacted : statement;
  }

  /// A syntax error without the token that it quotes, if that may be a secret.
  public static SqlException withoutSecrets(SqlException error, String sql) {
    int near = error.message().indexOf(NEAR);
    return near >= 0 && SecretWords.areNamedIn(sql)
        ? new SqlException(error.state(), error.message().substring(0, near))
            .withPosition(error.position())
        : error;
  }

  private static boolean starts(String text, String word) {
    return text.regionMatches(true, 0, word, 0, word.length());
  }

  private static boolean isString(SqlToken token) {
    return token.kind == MassifGrammarConstants.SCONST
        || (token.image.contains("'") && !token.image.startsWith("\""));
  }
}
