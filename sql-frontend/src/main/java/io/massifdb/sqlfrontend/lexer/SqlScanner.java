package io.massifdb.sqlfrontend.lexer;

import io.massifdb.expression.value.NumberSpelling;

/// Finds where the tokens and comments of SQL text begin and end, by PostgreSQL's lexical rules.
///
/// It is a cursor that allocates nothing, takes linear time and accepts any text. Callers decode
/// what they need and decide what is an error: see [#isClosed] and [Kind#OTHER].
public final class SqlScanner {
  /// The kind of the token between [#start] and [#end].
  public enum Kind {
    END,
    COMMENT,
    WORD,
    /// `"name"` or `U&"name"`.
    QUOTED_NAME,
    /// A string in one pair of single quotes, without a prefix.
    PLAIN_STRING,
    /// A string with the prefix `E`, `N`, `B`, `X` or `U&`, or one that a later line continues.
    SPECIAL_STRING,
    DOLLAR_STRING,
    /// Also `1_000` and `0xFF`; see [NumberSpelling].
    INTEGER,
    DECIMAL,
    PARAMETER,
    OPERATOR,
    /// One of `( ) [ ] , ; . : :: :=`.
    PUNCTUATION,
    /// A character that begins no token.
    OTHER
  }

  private final String sql;
  private final boolean alwaysEscapes;
  private int start;
  private int end;
  private boolean closed;
  private boolean escapes;

  /// The end of the signs that were cut off the last operator. Each is a token of its own.
  private int signsEnd;

  public SqlScanner(String sql) {
    this(sql, false);
  }

  /// @param alwaysEscapes whether a backslash escapes in plain strings too
  SqlScanner(String sql, boolean alwaysEscapes) {
    this.sql = sql;
    this.alwaysEscapes = alwaysEscapes;
  }

  public int start() {
    return start;
  }

  public int end() {
    return end;
  }

  /// False for a comment, string or quoted name that the end of the text cuts off.
  public boolean isClosed() {
    return closed;
  }

  /// Whether a backslash escapes in the current string.
  boolean hasEscapes() {
    return escapes;
  }

  /// Makes the next token begin at this position or behind it.
  public void seek(int position) {
    end = position;
    signsEnd = 0;
  }

  /// Moves to the next token. Of comments, it stops only at one that is not closed.
  public Kind nextToken() {
    Kind kind = next();
    while (kind == Kind.COMMENT && closed) {
      kind = next();
    }
    return kind;
  }

  /// Moves to the next token or comment.
  public Kind next() {
    int from = end;
    while (isSpace(at(from))) {
      from++;
    }
    start = from;
    closed = true;
    if (from == sql.length()) {
      return until(from, Kind.END);
    }
    char c = sql.charAt(from);
    char next = at(from + 1);
    if (isWordStart(c)) {
      return next == '\'' || next == '&' ? prefixed(c, next) : word();
    }
    return switch (c) {
      case '0', '1', '2', '3', '4', '5', '6', '7', '8', '9' -> number();
      case '.' ->
          // `1..0xF` is a range of PL/pgSQL.
          isDigit(next) && NumberSpelling.radix(sql, from + 1) == 10
              ? number()
              : until(from + 1, Kind.PUNCTUATION);
      case '(', ')', '[', ']', ',', ';' -> until(from + 1, Kind.PUNCTUATION);
      case ':' -> until(from + (next == ':' || next == '=' ? 2 : 1), Kind.PUNCTUATION);
      case '\'' -> string(from, alwaysEscapes);
      case '"' -> until(quoteEnd(from, false), Kind.QUOTED_NAME);
      case '$' -> isDigit(next) ? parameter() : dollarString();
      case '-' -> next == '-' ? until(lineEnd(from), Kind.COMMENT) : operator();
      case '/' -> next == '*' ? blockComment() : operator();
      default -> isOperatorPart(c) ? operator() : until(from + 1, Kind.OTHER);
    };
  }

  private Kind until(int position, Kind kind) {
    end = position;
    return kind;
  }

  private char at(int position) {
    return position < sql.length() ? sql.charAt(position) : '\0';
  }

  private Kind word() {
    int i = start + 1;
    while (isWordPart(at(i))) {
      i++;
    }
    return until(i, Kind.WORD);
  }

  /// A letter before a quote or `&` may be the prefix of a string or a name.
  private Kind prefixed(char letter, char next) {
    if (next == '&') {
      char quote = letter == 'u' || letter == 'U' ? at(start + 2) : '\0';
      return switch (quote) {
        case '\'' -> string(start + 2, false);
        case '"' -> until(quoteEnd(start + 2, false), Kind.QUOTED_NAME);
        default -> word();
      };
    }
    return switch (letter) {
      case 'e', 'E' -> string(start + 1, true);
      case 'n', 'N' -> string(start + 1, alwaysEscapes);
      case 'b', 'B', 'x', 'X' -> string(start + 1, false);
      default -> word();
    };
  }

  private Kind string(int opening, boolean backslashes) {
    escapes = backslashes;
    int last = start;
    for (int piece = opening; piece >= 0; piece = continuation(end)) {
      end = quoteEnd(piece, backslashes);
      last = piece;
    }
    return last == start ? Kind.PLAIN_STRING : Kind.SPECIAL_STRING;
  }

  private int quoteEnd(int opening, boolean backslashes) {
    char quote = sql.charAt(opening);
    for (int i = opening + 1; i < sql.length(); i += 2) {
      i = backslashes ? quoteOrBackslash(i) : sql.indexOf(quote, i);
      if (i < 0) {
        break;
      }
      if (sql.charAt(i) == quote && at(i + 1) != quote) {
        return i + 1;
      }
    }
    closed = false;
    return sql.length();
  }

  private int quoteOrBackslash(int from) {
    for (int i = from; i < sql.length(); i++) {
      if (sql.charAt(i) == '\'' || sql.charAt(i) == '\\') {
        return i;
      }
    }
    return -1;
  }

  /// The quote that continues a string which ends here, or -1. Only blanks and `--` comments may
  /// come between the pieces, and they must include a line break.
  int continuation(int from) {
    boolean lineBreak = false;
    int i = from;
    while (true) {
      char c = at(i);
      if (isSpace(c)) {
        lineBreak |= c == '\n' || c == '\r';
        i++;
      } else if (c == '-' && at(i + 1) == '-') {
        i = lineEnd(i);
      } else {
        return lineBreak && c == '\'' ? i : -1;
      }
    }
  }

  private Kind dollarString() {
    int tagEnd = start + 1;
    while (isWordStart(at(tagEnd)) || isDigit(at(tagEnd))) {
      tagEnd++;
    }
    if (at(tagEnd) != '$') {
      return until(start + 1, Kind.OTHER);
    }
    int length = tagEnd + 1 - start;
    for (int i = sql.indexOf('$', tagEnd + 1); i >= 0; i = sql.indexOf('$', i + 1)) {
      if (sql.regionMatches(i, sql, start, length)) {
        return until(i + length, Kind.DOLLAR_STRING);
      }
    }
    closed = false;
    return until(sql.length(), Kind.DOLLAR_STRING);
  }

  private int lineEnd(int from) {
    int i = from;
    while (i < sql.length() && sql.charAt(i) != '\n' && sql.charAt(i) != '\r') {
      i++;
    }
    return i;
  }

  /// Block comments nest.
  private Kind blockComment() {
    int depth = 1;
    int i = start + 2;
    while (depth > 0 && i < sql.length()) {
      char c = sql.charAt(i++);
      if ((c == '/' && at(i) == '*') || (c == '*' && at(i) == '/')) {
        depth += c == '/' ? 1 : -1;
        i++;
      }
    }
    closed = depth == 0;
    return until(i, Kind.COMMENT);
  }

  private Kind number() {
    int radix = NumberSpelling.radix(sql, start);
    if (radix != 10) {
      int last = NumberSpelling.digitsEnd(sql, start + 2, radix);
      return until(last > start + 2 ? last : start + 1, Kind.INTEGER);
    }
    int whole = digitsEnd(start);
    // `1..2` is a range of PL/pgSQL.
    int i = at(whole) == '.' && at(whole + 1) != '.' ? digitsEnd(whole + 1) : whole;
    if (at(i) == 'e' || at(i) == 'E') {
      int exponent = isSign(at(i + 1)) ? i + 2 : i + 1;
      i = isDigit(at(exponent)) ? digitsEnd(exponent) : i;
    }
    return until(i, i == whole ? Kind.INTEGER : Kind.DECIMAL);
  }

  private int digitsEnd(int from) {
    return NumberSpelling.digitsEnd(sql, from, 10);
  }

  private Kind parameter() {
    int i = start + 1;
    while (isDigit(at(i))) {
      i++;
    }
    return until(i, Kind.PARAMETER);
  }

  /// The end of the letters and digits that touch the current number, which make it an error.
  /// Without any, it is the number's own end.
  public int junkEnd() {
    int i = end;
    while (isWordStart(at(i)) || isDigit(at(i))) {
      i++;
    }
    return i;
  }

  /// A comment ends an operator. Signs at its end belong to what follows, as in `a=-1`, unless it
  /// has a character that no operator of standard SQL has.
  private Kind operator() {
    int i = start + 1;
    if (start >= signsEnd && isOperatorPart(at(i))) {
      boolean standard = true;
      for (i = start; isOperatorPart(at(i)) && !beginsComment(i); i++) {
        standard &= "+-*/<>=".indexOf(at(i)) >= 0;
      }
      signsEnd = i;
      while (standard && i > start + 1 && isSign(at(i - 1))) {
        i--;
      }
    }
    return until(i, Kind.OPERATOR);
  }

  private boolean beginsComment(int position) {
    return sql.startsWith("--", position) || sql.startsWith("/*", position);
  }

  public static boolean isWordStart(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' || c >= 0x80;
  }

  private static boolean isWordPart(char c) {
    return isWordStart(c) || isDigit(c) || c == '$';
  }

  private static boolean isOperatorPart(char c) {
    return switch (c) {
      case '+', '-', '*', '/', '<', '>', '=', '~', '!', '@', '#', '%', '^', '&', '|', '`', '?' ->
          true;
      default -> false;
    };
  }

  private static boolean isDigit(char c) {
    return c >= '0' && c <= '9';
  }

  private static boolean isSign(char c) {
    return c == '+' || c == '-';
  }

  private static boolean isSpace(char c) {
    return c == ' ' || (c >= '\t' && c <= '\r');
  }
}
