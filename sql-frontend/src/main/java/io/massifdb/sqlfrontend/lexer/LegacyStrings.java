package io.massifdb.sqlfrontend.lexer;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants;

/// SQL of a session with `standard_conforming_strings` off, where a backslash escapes in every
/// string. Such text is translated as it arrives, so that plans and stored definitions have one
/// meaning for all sessions.
public final class LegacyStrings {
  private LegacyStrings() {}

  /// Puts `E` before each string that has a backslash.
  public static String conforming(String sql) {
    if (sql.indexOf('\\') < 0) {
      return sql;
    }
    StringBuilder result = new StringBuilder();
    int copied = 0;
    for (SqlToken token : Lexer.tokensWithEscapes(sql)) {
      if (token.kind != MassifGrammarConstants.SCONST || token.image.indexOf('\\') < 0) {
        continue;
      }
      switch (Character.toLowerCase(token.image.charAt(0))) {
        case '\'', 'n' -> {
          // The blank keeps the E apart from a word before the string.
          result.append(sql, copied, token.start).append(" E");
          copied = sql.indexOf('\'', token.start);
        }
        case 'u' ->
            throw new SqlException(
                SqlState.FEATURE_NOT_SUPPORTED,
                "unsafe use of string constant with Unicode escapes",
                "Such a constant needs standard_conforming_strings to be on.",
                null);
        default -> {}
      }
    }
    return result.append(sql, copied, sql.length()).toString();
  }
}
