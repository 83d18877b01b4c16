package io.massifdb.expression.text;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;

/// A Unicode escape can name half of a surrogate pair, which the JDK would encode as a question
/// mark.
public final class Surrogates {
  private Surrogates() {}

  /// Returns the decoded text, or fails with this state if it holds such a half.
  public static String requirePaired(CharSequence decoded, SqlState state) {
    String text = decoded.toString();
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (Character.isSurrogate(c)
          && (++i == text.length() || !Character.isSurrogatePair(c, text.charAt(i)))) {
        throw new SqlException(state, "invalid Unicode surrogate pair");
      }
    }
    return text;
  }
}
