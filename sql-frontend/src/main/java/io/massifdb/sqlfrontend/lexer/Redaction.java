package io.massifdb.sqlfrontend.lexer;

import io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants;
import java.util.Optional;

/// The text of a statement for a log: without comments and string constants, since any of them may
/// hold a password.
public final class Redaction {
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

  private static boolean isString(SqlToken token) {
    return token.kind == MassifGrammarConstants.SCONST
        || (token.image.contains("'") && !token.image.startsWith("\""));
  }
}
