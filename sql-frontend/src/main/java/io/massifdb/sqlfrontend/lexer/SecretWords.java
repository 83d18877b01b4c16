package io.massifdb.sqlfrontend.lexer;

/// Finds the words that accompany a secret. It looks into string constants too, because the body of
/// a DO block or a routine and the text of an EXECUTE are constants. Every statement passes through
/// here, so it reads a text once and allocates nothing.
public final class SecretWords {
  private static final String PASSWORD = "password";
  private static final String CONNECTION = "connection";

  private SecretWords() {}

  /// Whether the text has such a word and a constant that could be the secret.
  public static boolean occurIn(String sql) {
    return hasConstant(sql) && areNamedIn(sql);
  }

  private static boolean hasConstant(String sql) {
    for (int at = sql.indexOf('$'); at >= 0; at = sql.indexOf('$', at + 1)) {
      if (opensString(sql, at)) {
        return true;
      }
    }
    return sql.indexOf('\'') >= 0;
  }

  static boolean areNamedIn(String sql) {
    // A statement with a mistake has its connection string all the same.
    boolean afterSubscription = false;
    // A connection string may also be the argument of a routine that subscribes.
    boolean afterKeyword = false;
    for (int at = 0; at + 4 < sql.length(); at++) {
      int first = sql.charAt(at) | 0x20;
      if (first == 'p' && is(sql, at, "pass")) {
        if (is(sql, at, "passphrase")
            || (afterSubscription && is(sql, at, PASSWORD))
            || (afterKeyword && is(sql, at, "password="))
            || (is(sql, at, PASSWORD) && introducesValue(sql, at + PASSWORD.length()))) {
          return true;
        }
      } else if (first == 'c' && is(sql, at, CONNECTION)) {
        if (introducesValue(sql, at + CONNECTION.length())) {
          return true;
        }
      } else if (first == 's' && !afterSubscription && is(sql, at, "subscription")) {
        afterSubscription = true;
      } else if (first == ':' && is(sql, at, "://")) {
        if (afterSubscription || hasUserAndPassword(sql, at + "://".length())) {
          return true;
        }
        afterKeyword = true;
      } else if (first == 'h' && (is(sql, at, "host=") || is(sql, at, "hostaddr="))) {
        afterKeyword = true;
      } else if (first == 's'
          && (is(sql, at, "secret_access")
              || is(sql, at, "session_token")
              || hasCredentials(sql, at))) {
        return true;
      }
    }
    return false;
  }

  /// Whether the authority of a URI, which begins at `from`, has the form `user:password@host`.
  private static boolean hasUserAndPassword(String sql, int from) {
    boolean afterColon = false;
    for (int at = from; at < sql.length() && "/ \n".indexOf(sql.charAt(at)) < 0; at++) {
      if (afterColon && sql.charAt(at) == '@') {
        return true;
      }
      afterColon |= sql.charAt(at) == ':';
    }
    return false;
  }

  /// A URI has credentials before an `@` or in its query.
  private static boolean hasCredentials(String sql, int at) {
    if (!is(sql, at, "s3://")) {
      return false;
    }
    for (int i = at + 1; i < sql.length() && sql.charAt(i) != '\'' && !is(sql, i, "s3://"); i++) {
      if (sql.charAt(i) == '@' || sql.charAt(i) == '?') {
        return true;
      }
    }
    return false;
  }

  /// Tells `PASSWORD 'x'`, `PASSWORD %L` and `set_password('x')` from a column of that name.
  private static boolean introducesValue(String sql, int from) {
    int at = from;
    while (at < sql.length() && Character.isWhitespace(sql.charAt(at))) {
      at++;
    }
    return at < sql.length()
        && ("'%(\\".indexOf(sql.charAt(at)) >= 0
            || opensString(sql, at)
            || is(sql, at, "e'")
            || is(sql, at, "u&")
            || is(sql, at, "/*")
            || is(sql, at, "--")
            || is(sql, at, "=>"));
  }

  private static boolean opensString(String sql, int at) {
    return sql.charAt(at) == '$' && at + 1 < sql.length() && !Character.isDigit(sql.charAt(at + 1));
  }

  private static boolean is(String sql, int at, String word) {
    return sql.regionMatches(true, at, word, 0, word.length());
  }
}
