package io.massifdb.sqlfrontend.fingerprint;

import io.massifdb.sqlfrontend.lexer.Lexer;
import java.util.BitSet;
import java.util.Set;

/// Makes a [NormalizedText] in one pass. It does not use [Lexer], which refuses a malformed text,
/// stops in a cancelled statement, and keeps an object for each token.
final class Normalizer {
  private static final long FNV_BASIS = 0xcbf29ce484222325L;
  private static final long FNV_PRIME = 0x100000001b3L;
  private static final String OPERATOR_CHARACTERS = "~!@#^&|`?+-*/%<>=";

  /// Stands in the text for a constant until the highest parameter is known. No client can send it.
  private static final char CONSTANT = '\0';

  private static final Set<String> STATEMENTS_OVER_ROWS =
      Set.of("select", "insert", "update", "delete", "merge", "with", "values", "(");
  private static final Set<String> TYPES_WITH_MODIFIERS =
      Set.of(
          "varchar",
          "char",
          "character",
          "varying",
          "numeric",
          "decimal",
          "bit",
          "timestamp",
          "timestamptz",
          "time",
          "timetz",
          "interval",
          "float");
  private static final Set<String> ENDS_OF_BY_LIST =
      Set.of(
          "limit",
          "offset",
          "fetch",
          "for",
          "having",
          "window",
          "union",
          "intersect",
          "except",
          "rows",
          "range",
          "groups",
          "returning",
          "on");

  /// Behind these words a minus is a sign, not a subtraction.
  private static final Set<String> BEFORE_VALUE =
      Set.of(
          "select",
          "where",
          "and",
          "or",
          "not",
          "between",
          "when",
          "then",
          "else",
          "limit",
          "offset",
          "to",
          "default",
          "by",
          "having",
          "returning",
          "on");

  private final String sql;
  private final StringBuilder text = new StringBuilder();

  /// The depths of parentheses at which a number by itself is no value: it is the ordinal of ORDER
  /// BY or GROUP BY, or the modifier of a type.
  private final BitSet structural = new BitSet();

  private long hash = FNV_BASIS;
  private int at;
  private int depth;
  private int highestParameter;
  private boolean overRows;

  /// The last token: a word in lower case, `(`, `,`, `=` for any operator, `?` for what else ends a
  /// value. Empty at the beginning.
  private String previous = "";

  Normalizer(String sql) {
    this.sql = sql;
  }

  NormalizedText run() {
    int end = 0;
    for (skipBlank(); at < sql.length(); skipBlank()) {
      if (peek(0) == ';') {
        at++;
        continue;
      }
      boolean first = previous.isEmpty();
      if (!first && end < at && text.length() < NormalizedText.CHARACTERS_MAX) {
        String gap = sql.substring(end, at);
        text.append(gap.isBlank() ? gap : " ");
      }
      token();
      end = at;
      overRows |= first && STATEMENTS_OVER_ROWS.contains(previous);
    }
    return new NormalizedText(hash == 0 ? 1 : hash, numbered());
  }

  private String numbered() {
    StringBuilder out = new StringBuilder(text.length() + 16);
    int number = highestParameter;
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) == CONSTANT) {
        out.append('$').append(++number);
      } else {
        out.append(text.charAt(i));
      }
    }
    int length = Math.min(out.length(), NormalizedText.CHARACTERS_MAX);
    boolean splitsPair = length > 0 && Character.isHighSurrogate(out.charAt(length - 1));
    return out.substring(0, splitsPair ? length - 1 : length);
  }

  private char peek(int ahead) {
    return at + ahead < sql.length() ? sql.charAt(at + ahead) : '\0';
  }

  private void skipBlank() {
    for (int comments = 0; at < sql.length(); ) {
      if (sql.startsWith("/*", at)) {
        comments++;
        at += 2;
      } else if (comments > 0 && sql.startsWith("*/", at)) {
        comments--;
        at += 2;
      } else if (comments > 0 || peek(0) <= ' ') {
        at++;
      } else if (sql.startsWith("--", at)) {
        while (at < sql.length() && peek(0) != '\n' && peek(0) != '\r') {
          at++;
        }
      } else {
        return;
      }
    }
  }

  private void token() {
    int start = at;
    char c = peek(0);
    if (c == '\'' || (peek(1) == '\'' && "eEnNbBxX".indexOf(c) >= 0)) {
      string(c == 'e' || c == 'E');
    } else if ((c == 'u' || c == 'U') && peek(1) == '&' && peek(2) == '\'') {
      string(false);
    } else if (c == '"') {
      skipQuoted('"', false);
      keep(start, "?");
    } else if (Lexer.isWordStart(c)) {
      word();
    } else if (isNumberAt(0) || (c == '-' && isNumberAt(1) && isValueNext())) {
      number();
    } else if (c == '$') {
      dollar();
    } else {
      symbol(c);
    }
  }

  private boolean isNumberAt(int ahead) {
    return isDigit(peek(ahead)) || (peek(ahead) == '.' && isDigit(peek(ahead + 1)));
  }

  private static boolean isDigit(char c) {
    return c >= '0' && c <= '9';
  }

  private boolean isValueNext() {
    return previous.equals("(")
        || previous.equals(",")
        || previous.equals("=")
        || BEFORE_VALUE.contains(previous);
  }

  /// With the pieces that continue it.
  private void string(boolean escapes) {
    int next = sql.indexOf('\'', at);
    while (next < sql.length() && sql.charAt(next) == '\'') {
      at = next;
      skipQuoted('\'', escapes);
      next = at;
      while (next < sql.length() && sql.charAt(next) <= ' ') {
        next++;
      }
    }
    constant();
  }

  private void skipQuoted(char quote, boolean escapes) {
    at++;
    while (at < sql.length() && (peek(0) != quote || peek(1) == quote)) {
      at += peek(0) == quote || (escapes && peek(0) == '\\') ? 2 : 1;
    }
    at = Math.min(at + 1, sql.length());
  }

  private void word() {
    int start = at;
    while (Lexer.isWordStart(peek(0)) || isDigit(peek(0)) || peek(0) == '$') {
      at++;
    }
    String word = Lexer.lowerCase(sql.substring(start, at));
    boolean value = word.equals("true") || word.equals("false") || word.equals("null");
    if (value && overRows && !previous.equals("is") && !previous.equals("not")) {
      constant();
      return;
    }
    if (word.equals("by") && (previous.equals("order") || previous.equals("group"))) {
      structural.set(depth);
    } else if (ENDS_OF_BY_LIST.contains(word)) {
      structural.clear(depth);
    }
    show(start);
    mix(word, 0, word.length());
    previous = word;
  }

  private void number() {
    int start = at++;
    while (isDigit(peek(0)) || peek(0) == '.') {
      at++;
    }
    int sign = peek(1) == '+' || peek(1) == '-' ? 1 : 0;
    if ((peek(0) == 'e' || peek(0) == 'E') && isDigit(peek(1 + sign))) {
      at += 1 + sign;
      skipDigits();
    }
    boolean beginsItem = previous.equals("by") || previous.equals(",") || previous.equals("(");
    if (structural.get(depth) && beginsItem && !isOperatorNext()) {
      keep(start, "?");
    } else {
      constant();
    }
  }

  private void skipDigits() {
    while (isDigit(peek(0))) {
      at++;
    }
  }

  private boolean isOperatorNext() {
    int from = at;
    skipBlank();
    boolean operator = OPERATOR_CHARACTERS.indexOf(peek(0)) >= 0;
    at = from;
    return operator;
  }

  /// A parameter, or a string between two tags.
  private void dollar() {
    int start = at++;
    if (isDigit(peek(0))) {
      skipDigits();
      int number = Integer.parseInt(sql, start + 1, Math.min(at, start + 7), 10);
      highestParameter = Math.max(highestParameter, number);
      show(start);
      placeholder();
      return;
    }
    while (Lexer.isWordStart(peek(0)) || isDigit(peek(0))) {
      at++;
    }
    int close = peek(0) == '$' ? sql.indexOf(sql.substring(start, at + 1), at + 1) : -1;
    at = close < 0 ? sql.length() : close + at + 1 - start;
    constant();
  }

  private void symbol(char c) {
    int start = at++;
    if (c == '(' || c == '[') {
      structural.set(++depth, c == '(' && TYPES_WITH_MODIFIERS.contains(previous));
      keep(start, "(");
    } else if (c == ')' || c == ']') {
      depth = Math.max(0, depth - 1);
      keep(start, "?");
    } else {
      keep(start, c == ',' ? "," : "=");
    }
  }

  private void keep(int start, String kind) {
    show(start);
    mix(sql, start, at);
    previous = kind;
  }

  private void constant() {
    if (text.length() < NormalizedText.CHARACTERS_MAX) {
      text.append(CONSTANT);
    }
    placeholder();
  }

  private void placeholder() {
    mix("$", 0, 1);
    previous = "?";
  }

  private void show(int start) {
    if (text.length() < NormalizedText.CHARACTERS_MAX) {
      text.append(sql, start, Math.min(at, start + NormalizedText.CHARACTERS_MAX));
    }
  }

  /// FNV-1a, with a zero behind each token.
  private void mix(String token, int from, int to) {
    for (int i = from; i < to; i++) {
      hash = (hash ^ token.charAt(i)) * FNV_PRIME;
    }
    hash *= FNV_PRIME;
  }
}
