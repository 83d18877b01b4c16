package io.massifdb.shell.input;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A word, a literal, a quoted name or one other character of SQL, as it is written. Enough to tell
/// what kind a statement is of; the server does the parsing.
public record SqlToken(String text, int start) {
  private static final Pattern DOLLAR_TAG = Pattern.compile("\\$(?:[\\p{L}_][\\p{L}\\d_]*)?\\$");

  /// All tokens, without comments.
  public static List<SqlToken> all(String sql) {
    List<SqlToken> tokens = new ArrayList<>();
    for (SqlToken token = next(sql, 0); token != null; token = next(sql, token.end())) {
      tokens.add(token);
    }
    return tokens;
  }

  /// The tokens in upper case, for each statement that has any.
  public static List<List<String>> statements(String sql) {
    List<List<String>> statements = new ArrayList<>();
    List<String> words = new ArrayList<>();
    for (SqlToken token : all(sql)) {
      if (token.is(";")) {
        words = new ArrayList<>();
      } else {
        if (words.isEmpty()) {
          statements.add(words);
        }
        words.add(token.upper());
      }
    }
    return statements;
  }

  /// The first token in upper case; empty when there is none.
  public static String first(String sql) {
    SqlToken token = next(sql, 0);
    return token == null ? "" : token.upper();
  }

  private static @Nullable SqlToken next(String sql, int from) {
    int at = from;
    while (at < sql.length()) {
      if (Character.isWhitespace(sql.charAt(at))) {
        at++;
      } else if (sql.startsWith("--", at)) {
        while (at < sql.length() && sql.charAt(at) != '\n' && sql.charAt(at) != '\r') {
          at++;
        }
      } else if (sql.startsWith("/*", at)) {
        at = commentEnd(sql, at);
      } else {
        return new SqlToken(sql.substring(at, tokenEnd(sql, at)), at);
      }
    }
    return null;
  }

  private static int commentEnd(String sql, int from) {
    int at = from + 2;
    for (int depth = 1; depth > 0 && at < sql.length(); at++) {
      if (sql.startsWith("/*", at) || sql.startsWith("*/", at)) {
        depth += sql.charAt(at++) == '/' ? 1 : -1;
      }
    }
    return at;
  }

  private static int tokenEnd(String sql, int at) {
    char c = sql.charAt(at);
    if (c == '\'' || c == '"') {
      return quoteEnd(sql, at, false);
    }
    if ((c == 'e' || c == 'E') && sql.startsWith("'", at + 1)) {
      return quoteEnd(sql, at + 1, true);
    }
    if (c == '$') {
      Matcher tag = DOLLAR_TAG.matcher(sql).region(at, sql.length());
      if (tag.lookingAt()) {
        int closing = sql.indexOf(tag.group(), tag.end());
        return closing < 0 ? sql.length() : closing + tag.group().length();
      }
    }
    int end = at + 1;
    while (SqlLexer.isWord(c)
        && end < sql.length()
        && (SqlLexer.isWord(sql.charAt(end)) || sql.charAt(end) == '$')) {
      end++;
    }
    return end;
  }

  private static int quoteEnd(String sql, int opening, boolean escapes) {
    char quote = sql.charAt(opening);
    int at = opening + 1;
    while (at < sql.length()) {
      char c = sql.charAt(at++);
      if (c == quote && (at == sql.length() || sql.charAt(at) != quote)) {
        return at;
      }
      if (c == quote || (escapes && c == '\\')) {
        at++;
      }
    }
    return sql.length();
  }

  public int end() {
    return start + text.length();
  }

  public boolean is(String word) {
    return text.equalsIgnoreCase(word);
  }

  public String upper() {
    return text.toUpperCase(Locale.ROOT);
  }

  public boolean isName() {
    return text.startsWith("\"") || (SqlLexer.isWord(text.charAt(0)) && !text.endsWith("'"));
  }

  /// Returns a name or a plain literal without its quotes, or folded to lower case.
  public String value() {
    String quote = text.substring(0, 1);
    if (!quote.equals("'") && !quote.equals("\"")) {
      return text.toLowerCase(Locale.ROOT);
    }
    int end = text.length() > 1 && text.endsWith(quote) ? text.length() - 1 : text.length();
    return text.substring(1, end).replace(quote + quote, quote);
  }

  public static String literal(String value) {
    return "'" + value.replace("'", "''") + "'";
  }
}
