package io.massifdb.sqlfrontend.fingerprint;

import io.massifdb.sqlfrontend.lexer.Abridgement;
import io.massifdb.sqlfrontend.lexer.Lexer;
import io.massifdb.sqlfrontend.lexer.SqlScanner;
import io.massifdb.sqlfrontend.lexer.SqlScanner.Kind;
import java.util.BitSet;
import java.util.Set;

/// Makes a [NormalizedText] in one pass. It does not use [Lexer], which refuses a malformed text,
/// stops in a cancelled statement, and keeps an object for each token.
final class Normalizer {
  private static final long FNV_BASIS = 0xcbf29ce484222325L;
  private static final long FNV_PRIME = 0x100000001b3L;

  /// Stands in the text for a constant until the highest parameter is known. No client can send it.
  private static final char CONSTANT = '\0';

  /// A text that is too long keeps this many characters at its beginning and at its end.
  private static final int EDGE_CHARACTERS = NormalizedText.FULL_CHARACTERS_MAX / 4;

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

  /// After these words a minus is a sign, not a subtraction.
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
  private final SqlScanner scanner;
  private final SqlScanner ahead;
  private final StringBuilder text = new StringBuilder();

  /// The depths of parentheses at which a number by itself is no value: it is the ordinal of ORDER
  /// BY or GROUP BY, or the modifier of a type.
  private final BitSet structural = new BitSet();

  private long hash = FNV_BASIS;
  private int depth;
  private int highestParameter;
  private boolean overRows;
  private boolean lacksMiddle;
  private int constantsInMiddle;

  /// The last token: a word in lower case, `(`, `,`, `=` for any operator, `?` for what else ends a
  /// value. Empty at the beginning.
  private String previous = "";

  Normalizer(String sql) {
    this.sql = sql;
    this.scanner = new SqlScanner(sql);
    this.ahead = new SqlScanner(sql);
  }

  NormalizedText run() {
    int end = 0;
    for (Kind kind = scanner.nextToken(); kind != Kind.END; kind = scanner.nextToken()) {
      int start = scanner.start();
      if (kind == Kind.COMMENT || sql.charAt(start) == ';' || sql.charAt(start) < ' ') {
        continue;
      }
      boolean first = previous.isEmpty();
      if (!first && end < start) {
        showBlanks(end, start);
      }
      token(kind, start);
      if (text.length() > NormalizedText.FULL_CHARACTERS_MAX) {
        dropMiddle();
      }
      end = scanner.end();
      overRows |= first && STATEMENTS_OVER_ROWS.contains(previous);
    }
    String full = numbered();
    return new NormalizedText(
        hash == 0 ? 1 : hash,
        Abridgement.of(full, NormalizedText.CHARACTERS_MAX),
        lacksMiddle || full.length() <= NormalizedText.CHARACTERS_MAX ? null : full);
  }

  /// Keeps the layout, but not a comment.
  private void showBlanks(int from, int to) {
    boolean blank = to - from <= NormalizedText.CHARACTERS_MAX;
    for (int i = from; blank && i < to; i++) {
      blank = Character.isWhitespace(sql.charAt(i));
    }
    if (blank) {
      text.append(sql, from, to);
    } else {
      text.append(' ');
    }
  }

  private void dropMiddle() {
    int end = text.length() - EDGE_CHARACTERS;
    for (int i = EDGE_CHARACTERS; i < end; i++) {
      constantsInMiddle += text.charAt(i) == CONSTANT ? 1 : 0;
    }
    text.delete(EDGE_CHARACTERS, end);
    lacksMiddle = true;
  }

  private String numbered() {
    StringBuilder out = new StringBuilder(text.length() + 16);
    int number = highestParameter;
    for (int i = 0; i < text.length(); i++) {
      if (lacksMiddle && i == EDGE_CHARACTERS) {
        out.append(Abridgement.GAP);
        number += constantsInMiddle;
      }
      if (text.charAt(i) == CONSTANT) {
        out.append('$').append(++number);
      } else {
        out.append(text.charAt(i));
      }
    }
    return out.toString();
  }

  private void token(Kind kind, int start) {
    switch (kind) {
      case PLAIN_STRING, SPECIAL_STRING, DOLLAR_STRING -> constant();
      case QUOTED_NAME -> keep(start, "?");
      case WORD -> word(start);
      case INTEGER, DECIMAL -> number(start);
      case PARAMETER -> {
        int number = Integer.parseInt(sql, start + 1, Math.min(scanner.end(), start + 7), 10);
        highestParameter = Math.max(highestParameter, number);
        show(start);
        placeholder();
      }
      default -> symbol(start);
    }
  }

  private boolean isValueNext() {
    return previous.equals("(")
        || previous.equals(",")
        || previous.equals("=")
        || BEFORE_VALUE.contains(previous);
  }

  private void word(int start) {
    String word = Lexer.lowerCase(sql.substring(start, scanner.end()));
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

  /// @param start of the number, or of its sign
  private void number(int start) {
    boolean beginsItem = previous.equals("by") || previous.equals(",") || previous.equals("(");
    if (structural.get(depth) && beginsItem && !isOperatorNext()) {
      keep(start, "?");
    } else {
      constant();
    }
  }

  private boolean isOperatorNext() {
    ahead.seek(scanner.end());
    return ahead.nextToken() == Kind.OPERATOR;
  }

  private boolean isNumberAdjacent() {
    int next = scanner.end();
    next += sql.startsWith(".", next) ? 1 : 0;
    return next < sql.length() && sql.charAt(next) >= '0' && sql.charAt(next) <= '9';
  }

  private void symbol(int start) {
    char c = sql.charAt(start);
    if (c == '-' && scanner.end() == start + 1 && isNumberAdjacent() && isValueNext()) {
      scanner.next();
      number(start);
    } else if (c == '$') {
      // What follows may be a secret in a mistyped dollar quote.
      scanner.seek(sql.length());
      constant();
    } else if (c == '(' || c == '[') {
      structural.set(++depth, c == '(' && TYPES_WITH_MODIFIERS.contains(previous));
      keep(start, "(");
    } else if (c == ')' || c == ']') {
      depth = Math.max(0, depth - 1);
      keep(start, "?");
    } else {
      show(start);
      // Nodes of all releases must compute the same id, and they hash a symbol by its characters.
      for (int i = start; i < scanner.end(); i++) {
        mix(sql, i, i + 1);
      }
      previous = c == ',' ? "," : "=";
    }
  }

  private void keep(int start, String kind) {
    show(start);
    mix(sql, start, scanner.end());
    previous = kind;
  }

  private void constant() {
    text.append(CONSTANT);
    placeholder();
  }

  private void placeholder() {
    mix("$", 0, 1);
    previous = "?";
  }

  private void show(int start) {
    text.append(sql, start, Math.min(scanner.end(), start + NormalizedText.CHARACTERS_MAX));
  }

  /// FNV-1a, with a zero after each token.
  private void mix(String token, int from, int to) {
    for (int i = from; i < to; i++) {
      hash = (hash ^ token.charAt(i)) * FNV_PRIME;
    }
    hash *= FNV_PRIME;
  }
}
