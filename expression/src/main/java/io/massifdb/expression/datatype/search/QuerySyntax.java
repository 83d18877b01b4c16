package io.massifdb.expression.datatype.search;

import io.massifdb.expression.Limits;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.search.TsQuery;
import io.massifdb.expression.search.TsQuery.Operation;
import io.massifdb.expression.search.TsQuery.Operator;
import io.massifdb.expression.search.TsQuery.Term;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/// Reads queries: with the operators of `tsquery`, or as people type them into a search box.
final class QuerySyntax {
  private static final String OPERATORS = "!&|()<";
  private static final Pattern FOLLOWED_BY = Pattern.compile("<(-|[0-9]+)>");
  private static final Pattern OR = Pattern.compile("(?iU)or(?![\\w-]).\\s*\\S", Pattern.DOTALL);

  private final LexemeScanner in;
  private final UnaryOperator<TsQuery> meaning;

  /// A tree without its stop words, and how many positions they took at its two ends.
  private record Trimmed(TsQuery query, int before, int after) {}

  private QuerySyntax(String text, UnaryOperator<TsQuery> meaning) {
    this.in = new LexemeScanner(text, "tsquery");
    this.meaning = meaning;
  }

  /// @param meaning what stands for a term as it is written; it is empty for a stop word
  static TsQuery parse(String text, UnaryOperator<TsQuery> meaning) {
    QuerySyntax syntax = new QuerySyntax(text, meaning);
    if (syntax.in.atEndAfterBlanks()) {
      return new TsQuery.Empty();
    }
    TsQuery query = syntax.disjunction(0);
    if (!syntax.in.atEndAfterBlanks()) {
      throw syntax.in.syntaxError();
    }
    return trimmed(query).query();
  }

  /// Parses words, `"phrases"`, `or` and `-`. It accepts any text.
  static TsQuery parseWeb(String text, UnaryOperator<TsQuery> meaning) {
    return trimmed(new QuerySyntax(text, meaning).web()).query();
  }

  private boolean accept(char symbol) {
    return !in.atEndAfterBlanks() && in.accept(symbol);
  }

  private TsQuery disjunction(int depth) {
    TsQuery query = conjunction(depth);
    while (accept('|')) {
      query = new Operation(Operator.OR, query, conjunction(depth), 0);
    }
    return query;
  }

  private TsQuery conjunction(int depth) {
    TsQuery query = phrase(depth);
    while (accept('&')) {
      query = new Operation(Operator.AND, query, phrase(depth), 0);
    }
    return query;
  }

  private TsQuery phrase(int depth) {
    TsQuery query = operand(depth);
    while (!in.atEndAfterBlanks() && lookingAt(FOLLOWED_BY)) {
      in.at++;
      int distance = in.accept('-') ? 1 : distance(in.number(TsQuery.DISTANCE_MAX + 1));
      in.at++;
      query = new Operation(Operator.PHRASE, query, operand(depth), distance);
    }
    return query;
  }

  private boolean lookingAt(Pattern pattern) {
    return pattern.matcher(in.text).region(in.at, in.text.length()).lookingAt();
  }

  static int distance(long distance) {
    if (distance < 0 || distance > TsQuery.DISTANCE_MAX) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE,
          "distance in phrase operator must be an integer value between zero and 16384 inclusive");
    }
    return (int) distance;
  }

  private TsQuery operand(int depth) {
    if (depth > Limits.PARENTHESES) {
      throw Limits.tooDeep("Operators of a text-search query", Limits.PARENTHESES);
    }
    if (in.atEndAfterBlanks()) {
      throw new SqlException(SqlState.SYNTAX_ERROR, "no operand in tsquery: \"" + in.text + "\"");
    }
    if (accept('!')) {
      return new Operation(Operator.NOT, new TsQuery.Empty(), operand(depth + 1), 0);
    }
    if (accept('(')) {
      TsQuery inner = disjunction(depth + 1);
      if (!accept(')')) {
        throw in.syntaxError();
      }
      return inner;
    }
    if (in.peek() == ':') {
      throw in.syntaxError();
    }
    String word = LexemeScanner.checked(in.word(OPERATORS + ":"));
    int weights = 0;
    boolean prefix = false;
    if (in.accept(':')) {
      for (; in.peek() == '*' || LexemeScanner.weight(in.peek()) >= 0; in.at++) {
        prefix |= in.peek() == '*';
        weights |= in.peek() == '*' ? 0 : 1 << LexemeScanner.weight(in.peek());
      }
    }
    return meaning.apply(new Term(word, weights, prefix));
  }

  private TsQuery web() {
    TsQuery any = new TsQuery.Empty();
    TsQuery all = webOperand();
    while (!skipOperators()) {
      if (lookingAt(OR)) {
        in.at += 2;
        any = TsQuery.join(Operator.OR, any, all, 0);
        all = webOperand();
      } else {
        all = TsQuery.join(Operator.AND, all, webOperand(), 0);
      }
    }
    return TsQuery.join(Operator.OR, any, all, 0);
  }

  /// Skips operators, and returns whether the input has ended.
  private boolean skipOperators() {
    while (!in.atEndAfterBlanks() && OPERATORS.indexOf(in.peek()) >= 0) {
      in.at++;
    }
    return in.atEndAfterBlanks();
  }

  private TsQuery webOperand() {
    int negations = 0;
    while (!skipOperators() && in.accept('-')) {
      negations++;
    }
    boolean quoted = in.accept('"');
    int start = in.at;
    while (in.peek() != 0
        && in.peek() != '"'
        && (quoted
            || in.at == start
            || !(Character.isWhitespace(in.peek()) || (OPERATORS + ":").indexOf(in.peek()) >= 0))) {
      in.at++;
    }
    TsQuery query = meaning.apply(new Term(in.text.substring(start, in.at), 0, false));
    if (quoted) {
      in.accept('"');
    }
    for (; negations > 0; negations--) {
      query = TsQuery.not(query);
    }
    return query;
  }

  /// Removes stop words. One removed from a phrase increases the distance between its neighbours.
  private static Trimmed trimmed(TsQuery query) {
    if (!(query instanceof Operation it)) {
      return new Trimmed(query, 0, 0);
    }
    Trimmed right = trimmed(it.right());
    if (it.operator() == Operator.NOT) {
      return new Trimmed(TsQuery.not(right.query()), right.before(), right.after());
    }
    Trimmed left = trimmed(it.left());
    boolean phrase = it.operator() == Operator.PHRASE;
    boolean noLeft = left.query() instanceof TsQuery.Empty;
    boolean noRight = right.query() instanceof TsQuery.Empty;
    int gap = left.after() + it.distance() + right.before();
    if (noLeft && noRight) {
      int width = phrase ? gap : left.before() == right.before() ? left.before() : 0;
      return new Trimmed(new TsQuery.Empty(), width, width);
    }
    TsQuery both =
        TsQuery.join(
            it.operator(),
            left.query(),
            right.query(),
            phrase ? Math.min(gap, TsQuery.DISTANCE_MAX) : 0);
    if (phrase) {
      return new Trimmed(both, noLeft ? gap : left.before(), noRight ? gap : right.after());
    }
    return noLeft ? right : noRight ? left : new Trimmed(both, 0, 0);
  }
}
