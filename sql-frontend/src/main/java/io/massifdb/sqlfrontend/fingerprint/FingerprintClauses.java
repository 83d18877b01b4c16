package io.massifdb.sqlfrontend.fingerprint;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.value.NumberSpelling;
import io.massifdb.sqlfrontend.fingerprint.Fingerprint.Kind;
import io.massifdb.sqlfrontend.fingerprint.Fingerprint.Literal;
import io.massifdb.sqlfrontend.fingerprint.FingerprintLexer.TokenList;
import io.massifdb.sqlfrontend.lexer.SqlScanner;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Decides which literals of a statement may become parameters; see [FingerprintLexer]. Confined to
/// one statement.
final class FingerprintClauses {

  /// Words that make expressions be compared with each other: equal constants in two places must
  /// stay equal, so those of the select list stay as they are.
  private static final Set<String> COMPARING =
      Set.of("group", "distinct", "union", "intersect", "except", "having", "window", "over");

  /// A statement with one of these words is left to the parser.
  private static final Set<String> BEYOND =
      Set.of("with", "system", "grouping", "within", "filter", "uescape");

  /// Parentheses after these words hold type modifiers.
  private static final Set<String> TYPES =
      Set.of(
          "varying",
          "character",
          "char",
          "varchar",
          "bpchar",
          "nchar",
          "bit",
          "numeric",
          "decimal",
          "dec",
          "float",
          "time",
          "timestamp",
          "timestamptz",
          "timetz",
          "interval",
          "over");

  /// A literal after one of these words is not a plain value.
  private static final Set<String> BOUND =
      Set.of(
          "interval",
          "date",
          "time",
          "timestamp",
          "timestamptz",
          "timetz",
          "zone",
          "like",
          "ilike",
          "to",
          "escape",
          "as",
          "first",
          "next",
          "from",
          "for",
          "both",
          "leading",
          "trailing",
          "collate",
          "json",
          "jsonb",
          "uuid",
          "bytea",
          "numeric",
          "decimal",
          "int",
          "bigint",
          "smallint",
          "integer",
          "real",
          "float",
          "double",
          "precision",
          "text",
          "bool",
          "boolean",
          "varchar",
          "char",
          "character",
          "bit",
          "regclass",
          "point");

  /// A string before one of these ends an operand.
  private static final Set<String> ENDING =
      Set.of("and", "or", "where", "order", "limit", "offset", "returning", "on", "group", "for");

  private static final Set<String> COMPARISONS = Set.of("=", "<>", "!=", "<", ">", "<=", ">=");

  /// Operators that search for a typed value, and give no value that an index could store.
  private static final Set<String> SEARCHES =
      Set.of("=", "<>", "!=", "<", ">", "<=", ">=", "@>", "<@", "&&");

  private static final Set<String> SIGNS = Set.of("+", "-");
  private static final Set<String> QUANTIFIERS = Set.of("any", "all", "some");
  private static final Set<String> CLOCKS =
      Set.of("current_timestamp", "current_date", "localtimestamp");

  private enum Clause {
    NONE,
    SELECT_LIST,
    CONDITION,
    VALUES,
    SET,
    LIMIT
  }

  private enum Frame {
    QUERY,
    EXPRESSION,
    /// A row of VALUES, the list of IN, the operand of ANY or the elements of an array.
    LIST
  }

  private final String sql;
  private final TokenList tokens;
  private Clause[] clauses = new Clause[16];
  private Frame[] frames = new Frame[16];
  private boolean[] between = new boolean[16];
  private int depth;
  private boolean comparing;
  private boolean conflictTarget;

  /// The token after the last typed constant that became a parameter.
  private int typedEnd = -1;

  /// A literal that becomes a parameter.
  ///
  /// @param first the first token of the type that stands before it; else its own
  private record Taken(int first, int token, Literal literal) {}

  FingerprintClauses(String sql, TokenList tokens) {
    this.sql = sql;
    this.tokens = tokens;
  }

  @Nullable Fingerprint fingerprint() {
    for (int i = 0; i < tokens.count; i++) {
      String word = tokens.words[i];
      if (word != null) {
        if (BEYOND.contains(word) && !TypedConstant.isZone(tokens, i)) {
          return null;
        }
        comparing |= COMPARING.contains(word);
      }
    }
    clauses[0] = Clause.NONE;
    frames[0] = Frame.QUERY;
    List<Taken> taken = new ArrayList<>();
    for (int i = 0; i < tokens.count; i++) {
      Taken literal = literal(i);
      if (literal != null) {
        taken.add(literal);
      }
      if (!follow(i)) {
        return null;
      }
    }
    if (taken.isEmpty()) {
      return null;
    }
    String text = text(taken, /* casts= */ false);
    return new Fingerprint(
        text,
        Each.any(taken, it -> it.first() < it.token()) ? text(taken, /* casts= */ true) : text,
        Each.map(taken, Taken::literal));
  }

  /// @param casts whether a type before a parameter becomes a cast
  private String text(List<Taken> taken, boolean casts) {
    StringBuilder text = new StringBuilder();
    // The text is copied in runs, which end at a literal or at a gap that is not one space.
    int copied = tokens.starts[0];
    int next = 0;
    for (int i = 0; i < tokens.count; i++) {
      int start = tokens.starts[i];
      int gap = i == 0 ? start : tokens.ends[i - 1];
      if (gap < start && (gap + 1 < start || sql.charAt(gap) != ' ')) {
        text.append(sql, copied, gap).append(' ');
        copied = start;
      }
      Taken literal = next < taken.size() ? taken.get(next) : null;
      if (literal != null && i == (casts ? literal.first() : literal.token())) {
        text.append(sql, copied, start);
        next++;
        if (i == literal.token()) {
          text.append('$').append(next);
        } else {
          text.append("CAST($").append(next).append(" AS ");
          text.append(sql, start, tokens.ends[literal.token() - 1]).append(')');
          i = literal.token();
        }
        copied = tokens.ends[i];
      }
    }
    return text.append(sql, copied, tokens.ends[tokens.count - 1]).toString();
  }

  // ---- tracking the current clause

  /// Advances over a token. Returns false for unbalanced parentheses or SELECT INTO.
  private boolean follow(int i) {
    String word = tokens.words[i];
    if (word != null) {
      if (clauses[depth] == Clause.SELECT_LIST && word.equals("into")) {
        return false;
      }
      word(i, word);
      return true;
    }
    switch (first(i)) {
      case '(' -> open(i);
      case '[' -> push(beginsArray(i) ? clauses[depth] : Clause.NONE, Frame.LIST);
      case ')', ']' -> depth--;
      default -> {}
    }
    return depth >= 0;
  }

  /// Whether the bracket is that of an `ARRAY[…]` whose elements may become parameters.
  private boolean beginsArray(int i) {
    return tokens.isWord(i - 1, "array")
        && switch (clauses[depth]) {
          case VALUES, SET -> true;
          case CONDITION -> isSearchedFor(i - 1);
          case NONE, SELECT_LIST, LIMIT -> false;
        };
  }

  private char first(int i) {
    return sql.charAt(tokens.starts[i]);
  }

  private void open(int i) {
    String next = wordAt(i + 1);
    if (next != null && (next.equals("select") || next.equals("values"))) {
      push(Clause.NONE, Frame.QUERY);
      return;
    }
    String before = wordAt(i - 1);
    if (before != null && (TYPES.contains(before) || tokens.is(i - 2, "::"))) {
      push(Clause.NONE, Frame.EXPRESSION);
      return;
    }
    boolean list =
        (before != null && (before.equals("in") || QUANTIFIERS.contains(before)))
            || (clauses[depth] == Clause.VALUES && frames[depth] == Frame.QUERY);
    push(clauses[depth], list ? Frame.LIST : Frame.EXPRESSION);
  }

  private void push(Clause clause, Frame frame) {
    depth++;
    if (depth == clauses.length) {
      clauses = Arrays.copyOf(clauses, depth * 2);
      frames = Arrays.copyOf(frames, depth * 2);
      between = Arrays.copyOf(between, depth * 2);
    }
    clauses[depth] = clause;
    frames[depth] = frame;
    between[depth] = false;
  }

  private void word(int i, String word) {
    if (word.equals("between")) {
      between[depth] = true;
      return;
    }
    if (frames[depth] != Frame.QUERY || isName(i)) {
      return; // EXTRACT(year FROM x) begins no clause
    }
    switch (word) {
      case "select", "returning" -> clauses[depth] = Clause.SELECT_LIST;
      case "where" -> clauses[depth] = conflictTarget ? Clause.NONE : Clause.CONDITION;
      case "on" -> clauses[depth] = Clause.CONDITION;
      case "values" -> clauses[depth] = Clause.VALUES;
      case "set" -> clauses[depth] = Clause.SET;
      case "limit", "offset" -> clauses[depth] = Clause.LIMIT;
      case "conflict" -> {
        conflictTarget = true;
        clauses[depth] = Clause.NONE;
      }
      case "do" -> conflictTarget = false;
      case "from", "group", "order", "having", "fetch", "for", "union", "intersect", "except" ->
          clauses[depth] = Clause.NONE;
      case "window", "using", "insert", "update", "delete", "into" -> clauses[depth] = Clause.NONE;
      default -> {}
    }
  }

  /// After a dot, every word is a name.
  private boolean isName(int i) {
    return i > 0 && tokens.kinds[i - 1] == SqlScanner.Kind.PUNCTUATION && first(i - 1) == '.';
  }

  // ---- choosing the literals to replace

  private @Nullable Taken literal(int i) {
    return switch (tokens.kinds[i]) {
      case INTEGER, DECIMAL -> {
        Literal number = number(i);
        yield number == null ? null : new Taken(i, i, number);
      }
      case PLAIN_STRING, SPECIAL_STRING -> string(i);
      default -> null;
    };
  }

  private @Nullable Literal number(int i) {
    boolean possible =
        switch (clauses[depth]) {
          case NONE -> false;
          case SELECT_LIST -> !comparing;
          case CONDITION, VALUES, SET, LIMIT -> true;
        };
    if (!possible || !isFree(i)) {
      return null;
    }
    String text = NumberSpelling.plain(sql.substring(tokens.starts[i], tokens.ends[i]));
    if (tokens.kinds[i] == SqlScanner.Kind.DECIMAL) {
      return new Literal(Kind.NUMERIC, text);
    }
    return integer(text);
  }

  /// The two numbers whose type depends on a sign before them stay in the text.
  private static @Nullable Literal integer(String text) {
    if (text.length() > 18) {
      return null;
    }
    long value = Long.parseLong(text);
    if (value == 1L << 31) {
      return null;
    }
    return new Literal(value <= Integer.MAX_VALUE ? Kind.INT4 : Kind.INT8, text);
  }

  /// Whether the preceding token lets the number be a plain value.
  private boolean isFree(int i) {
    if (i == 0) {
      return false;
    }
    return switch (tokens.kinds[i - 1]) {
      case WORD -> !BOUND.contains(String.valueOf(tokens.words[i - 1]));
      case PUNCTUATION -> beginsItem(i - 1);
      case OPERATOR ->
          switch (sql.substring(tokens.starts[i - 1], tokens.ends[i - 1])) {
            case "+", "-", "*", "/", "%", "=", "<>", "!=", "<", ">", "<=", ">=" -> true;
            default -> false;
          };
      default -> false;
    };
  }

  private @Nullable Taken string(int i) {
    TypedConstant typed = TypedConstant.around(tokens, i);
    if (typed == null ? !isPlainValue(i) : !isValue(typed, i)) {
      return null;
    }
    if (typed != null) {
      typedEnd = typed.end();
    }
    String text = tokens.contents(i);
    return new Taken(
        typed != null && typed.prefixed() ? typed.first() : i, i, new Literal(Kind.STRING, text));
  }

  private boolean isPlainValue(int i) {
    return switch (clauses[depth]) {
      case NONE, SELECT_LIST, LIMIT -> false;
      case CONDITION, VALUES, SET -> isOperand(i, depth) && endsOperand(i + 1);
    };
  }

  private boolean isValue(TypedConstant typed, int string) {
    int first = typed.first();
    int level = first < string && !typed.prefixed() ? depth - 1 : depth;
    if (!TypedConstant.mayBegin(tokens, first)) {
      return false;
    }
    return switch (clauses[level]) {
      case NONE, LIMIT -> false;
      case VALUES, SET -> true;
      case SELECT_LIST ->
          !comparing
              && frames[level] == Frame.QUERY
              && (tokens.is(first - 1, ",") || tokens.isWord(first - 1, "select"))
              && endsValue(typed.end());
      case CONDITION -> isCompared(typed, level);
    };
  }

  /// The planner computes `DATE '…' - INTERVAL '…'` and estimates by the result, so such terms
  /// stay. It cannot compute what depends on the time zone or the clock, so those may go.
  private boolean isCompared(TypedConstant typed, int level) {
    int first = typed.first();
    if (tokens.isOperator(first - 1, SIGNS)) {
      return typedEnd == first - 1
          || tokens.isWord(first - 2, CLOCKS)
          || (tokens.is(first - 2, ")") && tokens.is(first - 3, "("));
    }
    if (isOperand(first, level) || tokens.isOperator(first - 1, SEARCHES)) {
      return endsValue(typed.end())
          || (typed.type().equals("timestamptz") && tokens.isOperator(typed.end(), SIGNS));
    }
    return tokens.kinds[first - 1] != SqlScanner.Kind.OPERATOR
        && (tokens.isOperator(typed.end(), SEARCHES) || tokens.isWord(typed.end(), "between"));
  }

  private boolean isSearchedFor(int i) {
    return isOperand(i, depth) || tokens.isOperator(i - 1, SEARCHES);
  }

  private boolean endsValue(int next) {
    return endsOperand(next) || tokens.kinds[next] == SqlScanner.Kind.WORD;
  }

  /// Beside a comparison, in a list of values, or one end of BETWEEN.
  ///
  /// @param level the depth at which the token stands
  private boolean isOperand(int i, int level) {
    return switch (tokens.kinds[i - 1]) {
      case PUNCTUATION -> beginsItem(i - 1) && frames[level] == Frame.LIST;
      case OPERATOR -> tokens.isOperator(i - 1, COMPARISONS);
      case WORD ->
          between[level]
              && (String.valueOf(tokens.words[i - 1]).equals("between")
                  || String.valueOf(tokens.words[i - 1]).equals("and"));
      default -> false;
    };
  }

  private boolean beginsItem(int i) {
    return first(i) == '(' || first(i) == '[' || first(i) == ',';
  }

  private boolean endsOperand(int next) {
    if (next == tokens.count) {
      return true;
    }
    return switch (tokens.kinds[next]) {
      case PUNCTUATION -> first(next) == ')' || first(next) == ']' || first(next) == ',';
      case WORD -> ENDING.contains(String.valueOf(tokens.words[next]));
      default -> false;
    };
  }

  private @Nullable String wordAt(int i) {
    return i < 0 || i >= tokens.count ? null : tokens.words[i];
  }
}
