package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.*;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.function.sqljson.JsonQuery;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.FromItem;
import io.massifdb.sqlfrontend.tree.JsonSyntax;
import io.massifdb.sqlfrontend.tree.JsonSyntax.Constructor;
import io.massifdb.sqlfrontend.tree.JsonSyntax.Constructor.Form;
import io.massifdb.sqlfrontend.tree.JsonSyntax.Format;
import io.massifdb.sqlfrontend.tree.QueryBody;
import io.massifdb.sqlfrontend.tree.QueryExpr;
import io.massifdb.sqlfrontend.tree.SortItem;
import io.massifdb.sqlfrontend.tree.Target;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/// Reads `IS JSON`, and one call of a constructor or a query function of SQL/JSON. Their names are
/// no key words here, so it also reads the plain calls of functions that have these names.
final class JsonCallParser {
  private static final Set<String> CONSTRUCTORS =
      Set.of(
          "json",
          "json_scalar",
          "json_serialize",
          "json_object",
          "json_array",
          "json_objectagg",
          "json_arrayagg");
  private static final Set<String> QUERIES = Set.of("json_exists", "json_value", "json_query");
  private static final Set<Integer> OF_PLAIN_CALLS = Set.of(EQUALS_GREATER, COLON_EQUALS, VARIADIC);

  private final QueryParser in;
  private final SqlToken word;
  private final JsonClauses clauses;
  private List<SortItem> order = List.of();
  private boolean paired;

  private JsonCallParser(QueryParser in, SqlToken word) {
    this.in = in;
    this.word = word;
    this.clauses = new JsonClauses(in);
  }

  /// Whether this parser reads the call whose name and parenthesis stand ahead.
  static boolean ahead(QueryParser in) {
    String name = in.peek(1).value;
    if (!name.startsWith("json")) {
      return false;
    }
    int first = in.peek(3).kind;
    return (CONSTRUCTORS.contains(name) || QUERIES.contains(name))
        ? first != STAR
            && first != DISTINCT
            && first != ALL
            && !in.holds(in.peek(2), OF_PLAIN_CALLS)
        : name.equals("json_table") && JsonTableParser.ahead(in);
  }

  /// Reads from the parenthesis on.
  static Expr read(QueryParser in, SqlToken word) throws ParseException {
    if (word.is("json_table")) {
      return new JsonTableParser(in).read(word);
    }
    JsonCallParser parser = new JsonCallParser(in, word);
    return word.is("json_array") && parser.isQueryAhead() ? parser.arrayOfQuery() : parser.call();
  }

  /// Reads from behind `IS [NOT] JSON`.
  static Expr test(QueryParser in, Expr operand, boolean negated, int position) {
    String kind = "value";
    for (String each : List.of("value", "scalar", "array", "object")) {
      if (in.accept(each)) {
        kind = each;
        break;
      }
    }
    Expr test =
        Expr.Call.of("is_json", List.of(operand), position)
            .withJson(new JsonSyntax.Test(kind, new JsonClauses(in).uniqueKeys()));
    return negated ? new Expr.Not(test, position) : test;
  }

  private Expr call() throws ParseException {
    in.expect(LPAREN);
    operands();
    if (in.at(ORDER) && !paired) {
      order = in.OrderBy();
    }
    boolean plain = in.at(RPAREN) && !paired && !Each.any(clauses.formats, Format::isWritten);
    JsonSyntax syntax = QUERIES.contains(word.value) ? query() : constructor();
    if (syntax == null && !plain) {
      throw in.syntaxError(in.peek(1));
    }
    in.expect(RPAREN);
    Set<Expr.Call.Flag> flags =
        syntax == null ? EnumSet.noneOf(Expr.Call.Flag.class) : EnumSet.of(Expr.Call.Flag.BUILT_IN);
    SqlIdentifier name = new SqlIdentifier(word.value, new SqlParserPos(1, word.beginColumn));
    return in.CallTail(name, clauses.operands, flags, order, word).withJson(syntax);
  }

  private void operands() throws ParseException {
    if (in.at(RPAREN) || in.at(RETURNING)) {
      return;
    }
    clauses.operand();
    paired = word.value.startsWith("json_object") && (in.at(COLON) || in.word(1, "value"));
    pairedValue();
    while (in.accept(COMMA)) {
      clauses.operand();
      pairedValue();
    }
  }

  private void pairedValue() throws ParseException {
    if (paired) {
      if (clauses.formats.getLast().isWritten() || !(in.accept(COLON) || in.accept("value"))) {
        throw in.syntaxError(in.peek(1));
      }
      clauses.operand();
    }
  }

  /// Returns null if the operands do not fit the construct.
  private @Nullable JsonSyntax constructor() {
    Form form = Form.valueOf(word.value.toUpperCase(Locale.ROOT));
    int count = clauses.operands.size();
    boolean fits =
        switch (form) {
          case JSON_OBJECT -> paired || count == 0;
          case JSON_OBJECTAGG -> paired && count == 2;
          case JSON_ARRAY -> true;
          case JSON_SCALAR -> count == 1 && !clauses.formats.getFirst().isWritten();
          case JSON, JSON_SERIALIZE, JSON_ARRAYAGG, QUERY_AGGREGATE -> count == 1;
        };
    if (!fits || (!order.isEmpty() && form != Form.JSON_ARRAYAGG)) {
      return null;
    }
    boolean absent = (form.isObject() || form.isArray()) && clauses.absentOnNull(form.isArray());
    boolean unique = (form.isObject() || form == Form.JSON) && clauses.uniqueKeys();
    boolean returns = form != Form.JSON && form != Form.JSON_SCALAR;
    return new Constructor(
        form, clauses.formats, absent, unique, returns ? clauses.returning() : null);
  }

  /// Returns null if the operands are not a document and a path.
  private @Nullable JsonSyntax query() throws ParseException {
    if (clauses.operands.size() != 2
        || clauses.formats.removeLast().isWritten()
        || !order.isEmpty()) {
      return null;
    }
    JsonQuery.Kind kind =
        JsonQuery.Kind.valueOf(word.value.substring("json_".length()).toUpperCase(Locale.ROOT));
    List<String> passing = clauses.passing();
    JsonSyntax.Returning returning = kind == JsonQuery.Kind.EXISTS ? null : clauses.returning();
    return new JsonSyntax.Query(
        clauses.formats, passing, clauses.extraction(kind, returning, false));
  }

  /// A query in parentheses of its own is one element.
  private boolean isQueryAhead() {
    return in.queryInParentheses()
        && (in.peek(2).kind != LPAREN || in.peek(2).partner + 1 < in.peek(1).partner);
  }

  /// The grammar would take the first word of FORMAT JSON for an alias.
  private static void endQueryAtFormat(List<SqlToken> tokens) {
    for (int i = 1; i < tokens.size(); i++) {
      if (tokens.get(i - 1).is("format") && tokens.get(i).is("json")) {
        tokens.get(i - 1).kind = RETURNING;
      }
    }
  }

  private Expr arrayOfQuery() throws ParseException {
    int at = word.beginColumn;
    endQueryAtFormat(in.directlyIn(in.expect(LPAREN)));
    QueryExpr query = in.QueryExpression();
    Constructor aggregate =
        new Constructor(
            Form.QUERY_AGGREGATE, List.of(clauses.format()), true, false, clauses.returning());
    in.expect(RPAREN);
    Expr array =
        Expr.Call.of("json_arrayagg", List.of(new Expr.ColumnRef(List.of("q", "a"), at)), at)
            .withJson(aggregate);
    FromItem rows =
        new FromItem.Derived(query, false, new FromItem.Alias("q", List.of("a"), List.of()), at);
    QueryBody select =
        new QueryBody.Select(
            false,
            List.of(),
            List.of(new Target(array, null)),
            List.of(rows),
            null,
            List.of(),
            false,
            null,
            List.of(),
            at);
    Expr value = new Expr.SubQuery(Expr.SubQuery.Kind.SCALAR, QueryExpr.of(select), at);
    return Expr.Call.of(word.value, List.of(value), at).withJson(new JsonSyntax.ArrayOfQuery());
  }
}
