package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.*;

import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.parser.generated.Token;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.QueryExpr;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads the operators of an expression by precedence climbing; the generated grammar reads the
/// operands.
///
/// A level decides only which of two operators gets the operand between them. So any operator may
/// follow a postfix form, as in `a IS NULL::int`, and any operand may begin with a prefix operator,
/// as in `a = NOT b`. That is how PostgreSQL's grammar behaves.
final class OperatorPrecedence {
  /// From the loosest binding to the tightest.
  enum Level {
    OR,
    AND,
    NOT,
    IS,
    COMPARISON,
    /// BETWEEN, IN, LIKE, ILIKE and SIMILAR TO.
    PREDICATE,
    /// The operators without a level of their own: `||`, `->`, `@>` and so on.
    OTHER,
    ADDITIVE,
    MULTIPLICATIVE,
    POWER,
    TIME_ZONE,
    COLLATE,
    SIGN,
    CAST;

    private static final List<Level> ORDER = List.of(values());

    Level tighter() {
      return ORDER.get(ORDER.indexOf(this) + 1);
    }
  }

  /// Where the expression stands. Outside of parentheses, some words there belong to the
  /// surrounding clause.
  enum Place {
    ANYWHERE,
    /// A word such as AND that ends the item is its alias.
    SELECT_ITEM,
    /// Before the AND of BETWEEN, and around the IN of POSITION.
    BEFORE_WORD,
    /// NOT and NULL begin the column's constraints.
    DEFAULT,
    /// A last COLLATE is the column's, too.
    DEFAULT_OF_TEXT;

    boolean isRestricted() {
      return this != ANYWHERE && this != SELECT_ITEM;
    }
  }

  private final QueryParser in;

  OperatorPrecedence(QueryParser in) {
    this.in = in;
  }

  /// Reads an operand and the operators that bind at least as tightly as `loosest`.
  Expr read(Level loosest, Place place) throws ParseException {
    Expr left = operand(place);
    for (Level level = levelAhead(place);
        level != null && level.compareTo(loosest) >= 0;
        level = levelAhead(place)) {
      left = apply(level, left, place);
    }
    return left;
  }

  private Expr operand(Place place) throws ParseException {
    if (in.at(NOT) && !place.isRestricted()) {
      int position = in.next().beginColumn;
      return new Expr.Not(nested(Level.NOT, place), position);
    }
    if (in.at(MINUS) || in.at(PLUS)) {
      return in.prefix(in.next(), nested(Level.SIGN, place));
    }
    if (in.at(OP) || isQualifiedOperator(1)) {
      return in.prefix(operator(), nested(Level.ADDITIVE, place));
    }
    Expr operand = in.PostfixExpression();
    return in.at(OVERLAPS) ? in.overlaps(in.next(), operand, in.PrimaryExpression()) : operand;
  }

  /// Prefix operators can be repeated without end, so they count as nesting.
  private Expr nested(Level loosest, Place place) throws ParseException {
    in.enter();
    Expr operand = read(loosest, place);
    in.leave(operand);
    return operand;
  }

  private boolean isQualifiedOperator(int ahead) {
    return in.word(ahead, "operator") && in.peek(ahead + 1).kind == LPAREN;
  }

  private Token operator() {
    SqlToken first = in.next();
    return first.kind == IDENT ? in.qualifiedOperator() : first;
  }

  private @Nullable Level levelAhead(Place place) {
    Level level = level(1);
    if (level == null) {
      return null;
    }
    boolean belongsToClause =
        switch (place) {
          case ANYWHERE -> false;
          case SELECT_ITEM -> in.isBareLabel(1) && in.endsSelectList(2, true);
          case BEFORE_WORD -> level == Level.PREDICATE || isLogicalOrTest(level);
          case DEFAULT -> isLogicalOrTest(level);
          case DEFAULT_OF_TEXT ->
              isLogicalOrTest(level) || (level == Level.COLLATE && isLastCollation());
        };
    return belongsToClause ? null : level;
  }

  private boolean isLogicalOrTest(Level level) {
    String test = in.peek(in.peek(2).kind == NOT ? 3 : 2).value;
    return level.compareTo(Level.IS) <= 0
        && !(in.at(IS) && (test.equals("distinct") || test.equals("document")));
  }

  private boolean isLastCollation() {
    int behind = 3;
    while (in.peek(behind).kind == DOT) {
      behind += 2;
    }
    return level(behind) == null;
  }

  /// Returns null unless an infix or a postfix operator begins at that token.
  private @Nullable Level level(int ahead) {
    return switch (in.peek(ahead).kind) {
      case OR -> Level.OR;
      case AND -> Level.AND;
      case IS, ISNULL, NOTNULL -> Level.IS;
      case LT, GT, EQ, LE, GE, NE -> Level.COMPARISON;
      case NOT -> isPredicate(ahead + 1) ? Level.PREDICATE : null;
      case OP -> Level.OTHER;
      case PLUS, MINUS -> Level.ADDITIVE;
      case STAR, SLASH, PERCENT -> Level.MULTIPLICATIVE;
      case CARET -> Level.POWER;
      case COLLATE -> Level.COLLATE;
      case TYPECAST -> Level.CAST;
      case LIKE, ILIKE, IN, SIMILAR, IDENT -> levelOfWord(ahead);
      default -> null;
    };
  }

  private @Nullable Level levelOfWord(int ahead) {
    if (isPredicate(ahead)) {
      return Level.PREDICATE;
    }
    if (isQualifiedOperator(ahead)) {
      return Level.OTHER;
    }
    boolean zone =
        in.word(ahead, "at")
            && (in.word(ahead + 1, "local")
                || (in.word(ahead + 1, "time") && in.word(ahead + 2, "zone")));
    return zone ? Level.TIME_ZONE : null;
  }

  /// SIMILAR without TO is a word of SUBSTRING.
  private boolean isPredicate(int ahead) {
    return switch (in.peek(ahead).kind) {
      case LIKE, ILIKE, IN -> true;
      case SIMILAR -> in.peek(ahead + 1).kind == TO;
      default -> in.word(ahead, "between");
    };
  }

  private Expr apply(Level level, Expr left, Place place) throws ParseException {
    int position = in.peek(1).beginColumn;
    return switch (level) {
      case OR, AND -> {
        List<Expr> operands = new ArrayList<>(List.of(left));
        do {
          in.next();
          operands.add(read(level.tighter(), place));
        } while (levelAhead(place) == level);
        yield new Expr.Logical(level == Level.AND, operands, position);
      }
      case IS -> test(left, place);
      case PREDICATE -> predicate(left, place);
      case COMPARISON, OTHER, ADDITIVE, MULTIPLICATIVE, POWER -> {
        Token operator = operator();
        yield isQuantifierAhead()
            ? quantified(operator, false, left)
            : in.binary(operator, left, rightOperand(level, place));
      }
      case TIME_ZONE -> {
        in.expect("at");
        List<Expr> arguments = List.of(left);
        if (!in.accept("local")) {
          List.of("time", "zone").forEach(in::expect);
          arguments = List.of(rightOperand(level, place), left);
        }
        yield Expr.Call.of("timezone", arguments, position, Expr.Call.Flag.SQL_SYNTAX);
      }
      case COLLATE -> {
        boolean stored = in.next().stored;
        yield new Expr.Collate(left, in.CollationName().names, stored, position);
      }
      case CAST -> {
        in.next();
        yield new Expr.Cast(left, in.dataType(), position);
      }
      case NOT, SIGN -> throw new AssertionError("a level of prefix operators: " + level);
    };
  }

  /// Comparisons and predicates do not associate: `a < b < c` is an error.
  private Expr rightOperand(Level level, Place place) throws ParseException {
    Expr right = read(level.tighter(), place);
    if ((level == Level.COMPARISON || level == Level.PREDICATE) && levelAhead(place) == level) {
      throw in.syntaxError(in.peek(1));
    }
    return right;
  }

  private Expr test(Expr operand, Place place) throws ParseException {
    SqlToken start = in.next();
    int position = start.beginColumn;
    if (start.kind != IS) {
      return new Expr.Test(operand, Expr.Test.Kind.NULL, start.kind == NOTNULL, position);
    }
    boolean negated = in.accept(NOT);
    SqlToken word = in.next();
    return switch (word.quoted ? "" : word.value) {
      case "null" -> new Expr.Test(operand, Expr.Test.Kind.NULL, negated, position);
      case "true" -> new Expr.Test(operand, Expr.Test.Kind.TRUE, negated, position);
      case "false" -> new Expr.Test(operand, Expr.Test.Kind.FALSE, negated, position);
      case "unknown" -> new Expr.Test(operand, Expr.Test.Kind.UNKNOWN, negated, position);
      case "distinct" -> {
        in.expect(FROM);
        yield new Expr.IsDistinct(operand, rightOperand(Level.IS, place), negated, position);
      }
      case "json" -> JsonCallParser.test(in, operand, negated, position);
      case "document" -> throw in.unsupported("IS DOCUMENT", word);
      case "normalized" -> normalized(operand, "nfc", negated, word);
      default -> {
        if (word.kind != IDENT || !in.accept("normalized")) {
          throw in.syntaxError(word);
        }
        yield normalized(operand, word.value, negated, word);
      }
    };
  }

  private static Expr normalized(Expr operand, String form, boolean negated, Token at) {
    int position = at.beginColumn;
    List<Expr> arguments = List.of(operand, Expr.Literal.string(form, position));
    Expr test = Expr.Call.of("is_normalized", arguments, position, Expr.Call.Flag.SQL_SYNTAX);
    return negated ? new Expr.Not(test, position) : test;
  }

  private Expr predicate(Expr left, Place place) throws ParseException {
    int position = in.peek(1).beginColumn;
    boolean negated = in.accept(NOT);
    SqlToken operator = in.next();
    if (operator.kind == IN) {
      return membership(left, negated, position);
    }
    if (operator.kind == IDENT) {
      boolean symmetric = !in.accept(ASYMMETRIC) && in.accept(SYMMETRIC);
      Expr lower = read(Level.IS, Place.BEFORE_WORD);
      in.expect(AND);
      Expr upper = rightOperand(Level.PREDICATE, place);
      return new Expr.Between(left, lower, upper, negated, symmetric, position);
    }
    if (operator.kind == SIMILAR) {
      in.expect(TO);
    }
    if (isQuantifierAhead()) {
      return quantified(operator, negated, left);
    }
    Expr pattern = rightOperand(Level.PREDICATE, place);
    Expr escape = in.accept("escape") ? rightOperand(Level.PREDICATE, place) : null;
    return in.like(operator, negated, left, pattern, escape);
  }

  private Expr membership(Expr left, boolean negated, int position) throws ParseException {
    if (in.queryInParentheses()) {
      Expr any = new Expr.QuantifiedQuery("=", false, left, query(), position);
      return negated ? new Expr.Not(any, position) : any;
    }
    in.expect(LPAREN);
    List<Expr> values = in.ExpressionList();
    in.expect(RPAREN);
    return new Expr.InList(left, values, negated, position);
  }

  private boolean isQuantifierAhead() {
    return in.at(ANY) || in.at(SOME) || in.at(ALL);
  }

  private Expr quantified(Token operator, boolean negated, Expr left) throws ParseException {
    String symbol = in.symbol(operator, negated);
    boolean all = in.next().kind == ALL;
    if (in.queryInParentheses()) {
      return new Expr.QuantifiedQuery(symbol, all, left, query(), operator.beginColumn);
    }
    in.expect(LPAREN);
    Expr array = in.Expression();
    in.expect(RPAREN);
    return new Expr.QuantifiedArray(symbol, all, left, array, operator.beginColumn);
  }

  private QueryExpr query() throws ParseException {
    in.expect(LPAREN);
    QueryExpr query = in.QueryExpression();
    in.expect(RPAREN);
    return query;
  }
}
