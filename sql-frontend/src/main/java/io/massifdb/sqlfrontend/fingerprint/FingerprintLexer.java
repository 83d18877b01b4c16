package io.massifdb.sqlfrontend.fingerprint;

import io.massifdb.expression.SqlException;
import io.massifdb.sqlfrontend.lexer.Lexer;
import io.massifdb.sqlfrontend.lexer.SqlScanner;
import io.massifdb.sqlfrontend.lexer.SqlScanner.Kind;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Takes the constants out of a statement without parsing it: one pass over the characters finds
/// the tokens, one over the tokens decides, clause by clause, which literals may become parameters.
///
/// It understands only what it must, and gives up (null) whenever it is not sure: several
/// statements, parameters of the client, dollar quotes, Unicode strings, anything that {@link
/// Lexer} would refuse. Then the statement takes the ordinary way, which is always right.
///
/// ```
/// clause                          numbers   strings in quotes
/// WHERE, ON, SET, VALUES          yes       beside a comparison, in IN, BETWEEN, SET, VALUES
/// LIMIT, OFFSET                   yes       no
/// select list, RETURNING          yes       no; neither of both beside GROUP BY, DISTINCT, set
///                                           operations and windows, which compare expressions
/// FROM, GROUP BY, ORDER BY ...    no        no: ordinals, arguments that decide types
/// type modifiers, subscripts, right sides of JSON operators: never
/// ```
///
/// A string that names its type ([TypedConstant]) is taken anywhere in SET and VALUES, and as a
/// whole item of a select list. In a condition it must be what is compared, since an index on an
/// expression matches only with the expression's constants.
public final class FingerprintLexer {
  /// A mapper's query names each column of its tables twice, which takes thousands of characters.
  private static final int CHARACTERS_MAX = 32 << 10;

  /// Texts with more are bulk loads: their constants are better kept as a table.
  private static final int LITERALS_MAX = 64;

  private static final Set<String> FIRST_WORDS = Set.of("select", "insert", "update", "delete");

  private FingerprintLexer() {}

  /// Null when the text is not one statement over rows, or has something in it that only the parser
  /// understands, or no literal at all that could become a parameter.
  public static @Nullable Fingerprint of(String sql) {
    TokenList tokens = sql.length() > CHARACTERS_MAX ? null : tokens(sql);
    return tokens == null ? null : new FingerprintClauses(sql, tokens).fingerprint();
  }

  private static @Nullable TokenList tokens(String sql) {
    SqlScanner scanner = new SqlScanner(sql);
    TokenList tokens = new TokenList(sql);
    int literals = 0;
    for (Kind kind = scanner.nextToken(); kind != Kind.END; kind = scanner.nextToken()) {
      int start = scanner.start();
      int end = scanner.end();
      if (sql.charAt(start) == ';') {
        return literals > 0 && scanner.nextToken() == Kind.END ? tokens : null;
      }
      String word = kind == Kind.WORD ? Lexer.lowerCase(sql.substring(start, end)) : null;
      if (tokens.count == 0 && (word == null || !FIRST_WORDS.contains(word))) {
        return null;
      }
      if ("convalidated".equals(word) && "update".equals(tokens.words[0])) {
        return null; // The parser may take it for DDL.
      }
      boolean understood =
          switch (kind) {
            case WORD -> !mayBeCut(sql, start, end);
            case QUOTED_NAME ->
                sql.charAt(start) == '"' && end > start + 2 && !mayBeCut(sql, start + 1, end - 1);
            case PLAIN_STRING -> ++literals <= LITERALS_MAX && !tokens.endsInWordAt(start);
            case SPECIAL_STRING -> ++literals <= LITERALS_MAX && tokens.unescape(start, end);
            case INTEGER, DECIMAL ->
                ++literals <= LITERALS_MAX && !tokens.endsInWordAt(start) && !hasJunk(sql, scanner);
            case OPERATOR -> true;
            case PUNCTUATION -> sql.charAt(start) != ':' || sql.startsWith("::", start);
            case DOLLAR_STRING, PARAMETER, COMMENT, OTHER, END -> false;
          };
      if (!understood || !scanner.isClosed()) {
        return null;
      }
      tokens.add(kind, start, end, word);
    }
    return literals > 0 ? tokens : null;
  }

  private static boolean hasJunk(String sql, SqlScanner number) {
    return number.junkEnd() > number.end() || sql.startsWith(".", number.end());
  }

  /// Whether the name may be truncated. That needs a notice, which only [Lexer] produces.
  private static boolean mayBeCut(String sql, int from, int to) {
    if (3 * (to - from) <= Lexer.IDENTIFIER_BYTES_MAX) {
      return false;
    }
    boolean wide = false;
    for (int i = from; i < to; i++) {
      wide |= sql.charAt(i) >= 0x80;
    }
    return wide || to - from > Lexer.IDENTIFIER_BYTES_MAX;
  }

  /// The tokens of a statement as parallel arrays: no object for each.
  static final class TokenList {
    private final String sql;

    /// The contents of the escape strings, by token.
    private final Map<Integer, String> unescaped = new HashMap<>();

    int count;
    Kind[] kinds = new Kind[48];
    int[] starts = new int[48];
    int[] ends = new int[48];
    @Nullable String[] words = new String[48];

    TokenList(String sql) {
      this.sql = sql;
    }

    String text(int token) {
      return sql.substring(starts[token], ends[token]);
    }

    /// Notes the contents of the next token, if it is a valid `E'…'`. psycopg2 sends every text
    /// with a backslash so.
    boolean unescape(int start, int end) {
      if (!sql.regionMatches(true, start, "e'", 0, 2) || endsInWordAt(start)) {
        return false;
      }
      try {
        unescaped.put(count, Lexer.tokens(sql.substring(start, end)).tokens().getFirst().value);
        return true;
      } catch (SqlException _) {
        return false;
      }
    }

    /// The contents of a string.
    String contents(int token) {
      return kinds[token] == Kind.SPECIAL_STRING
          ? Objects.requireNonNull(unescaped.get(token))
          : sql.substring(starts[token] + 1, ends[token] - 1).replace("''", "'");
    }

    /// Whether there is such a token, and it is this operator or punctuation.
    boolean is(int token, String symbol) {
      return token >= 0
          && token < count
          && ends[token] - starts[token] == symbol.length()
          && sql.startsWith(symbol, starts[token]);
    }

    boolean isOperator(int token, Set<String> operators) {
      return token < count && kinds[token] == Kind.OPERATOR && operators.contains(text(token));
    }

    boolean isWord(int token, String word) {
      return token >= 0 && token < count && word.equals(words[token]);
    }

    boolean isWord(int token, Set<String> choices) {
      String word = token >= 0 && token < count ? words[token] : null;
      return word != null && choices.contains(word);
    }

    void add(Kind kind, int start, int end, @Nullable String word) {
      if (count == kinds.length) {
        int capacity = count * 2;
        kinds = Arrays.copyOf(kinds, capacity);
        starts = Arrays.copyOf(starts, capacity);
        ends = Arrays.copyOf(ends, capacity);
        words = Arrays.copyOf(words, capacity);
      }
      kinds[count] = kind;
      starts[count] = start;
      ends[count] = end;
      words[count] = word;
      count++;
    }

    /// A `$1` at this position would become part of the word before it.
    boolean endsInWordAt(int position) {
      return ends[count - 1] == position && kinds[count - 1] == Kind.WORD;
    }
  }
}
