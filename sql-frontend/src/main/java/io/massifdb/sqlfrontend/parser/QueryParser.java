package io.massifdb.sqlfrontend.parser;

import io.massifdb.expression.Limits;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.lexer.NumberLiterals;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.MassifGrammar;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.parser.generated.Token;
import io.massifdb.sqlfrontend.tree.DistinctOn;
import io.massifdb.sqlfrontend.tree.DmlNode;
import io.massifdb.sqlfrontend.tree.FrameEnd;
import io.massifdb.sqlfrontend.tree.LockingClause;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.TypeNameSpec;
import io.massifdb.sqlfrontend.tree.WithTies;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.SqlWithItem;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/// The generated grammar with the trees that its productions make, and the parts of PostgreSQL's
/// syntax that are easier to read by hand. Confined to one thread and one statement.
public class QueryParser extends MassifGrammar {
  final String sql;
  private final List<SqlToken> tokens;
  private final int to;
  private final Nesting nesting;

  private @Nullable Into into;
  private int parameterCount;
  private @Nullable Changes changes;

  /// The columns of a function of FROM that were just read, up to the end of its alias.
  private @Nullable RowType definitions;

  /// Reads a statement that changes rows, in WITH.
  interface Changes {
    Statement read(SqlToken verb) throws ParseException;
  }

  QueryParser(String sql, List<SqlToken> tokens, int from, int to) {
    super(new TokenStream(tokens, from, to));
    this.sql = sql;
    this.tokens = tokens;
    this.to = to;
    this.nesting = new Nesting(to - from);
  }

  void changes(Changes reader) {
    this.changes = reader;
  }

  int parameterCount() {
    return parameterCount;
  }

  /// `INTO name` of a SELECT.
  ///
  /// @param first the word INTO
  /// @param last the name's last word
  record Into(SqlIdentifier name, boolean temporary, SqlToken first, SqlToken last) {}

  /// The INTO read since the last call.
  @Nullable Into takeInto() {
    Into taken = into;
    into = null;
    return taken;
  }

  @Override
  protected void intoClause() throws ParseException {
    SqlToken first = peek(0);
    boolean temporary = accept("temporary") || accept("temp");
    if (!temporary) {
      accept("unlogged");
    }
    accept(TABLE);
    SqlIdentifier name = CompoundIdentifier();
    if (into != null || isInParentheses(first)) {
      throw invalid("SELECT ... INTO is not allowed here", first);
    }
    into = new Into(name, temporary, first, peek(0));
  }

  @Override
  protected SqlNode withTies(@Nullable SqlNodeList orderBy, SqlNode count) {
    return WithTies.of(orderBy, count);
  }

  private boolean isInParentheses(SqlToken token) {
    int depth = 0;
    for (SqlToken before : tokens.subList(0, token.index)) {
      depth += before.kind == LPAREN ? 1 : before.kind == RPAREN ? -1 : 0;
    }
    return depth > 0;
  }

  // ---- reading tokens by hand

  SqlToken peek(int ahead) {
    return (SqlToken) getToken(ahead);
  }

  SqlToken next() {
    return (SqlToken) getNextToken();
  }

  @Override
  protected boolean word(int ahead, String lowerCase) {
    SqlToken token = peek(ahead);
    return token.kind != EOF && token.is(lowerCase);
  }

  boolean at(int kind) {
    return peek(1).kind == kind;
  }

  /// Reads the word if it stands here.
  public boolean accept(String lowerCase) {
    if (word(1, lowerCase)) {
      next();
      return true;
    }
    return false;
  }

  /// Reads the words if all of them stand here.
  public boolean accept(String first, String second) {
    if (word(1, first) && word(2, second)) {
      next();
      next();
      return true;
    }
    return false;
  }

  public boolean accept(int kind) {
    if (at(kind)) {
      next();
      return true;
    }
    return false;
  }

  public void expect(String lowerCase) {
    if (!accept(lowerCase)) {
      throw syntaxError(peek(1));
    }
  }

  SqlToken expect(int kind) {
    if (!at(kind)) {
      throw syntaxError(peek(1));
    }
    return next();
  }

  int position(Token token) {
    return sql.codePointCount(0, ((SqlToken) token).start) + 1;
  }

  /// The text from the beginning of one token to the end of the last one read.
  String textSince(SqlToken first) {
    return sql.substring(first.start, ((SqlToken) getToken(0)).end);
  }

  /// The text from one token to the last one read, but for what lies from `from` to `to`.
  String textWithout(SqlToken first, SqlToken from, SqlToken to) {
    return sql.substring(first.start, from.start)
        + sql.substring(to.end, ((SqlToken) getToken(0)).end);
  }

  SqlException syntaxError(Token token) {
    SqlToken at = (SqlToken) token;
    if (at.kind == EOF) {
      int position = sql.codePointCount(0, at.index < tokens.size() ? at.start : sql.length()) + 1;
      return new SqlException(SqlState.SYNTAX_ERROR, "syntax error at end of input")
          .withPosition(position);
    }
    return new SqlException(SqlState.SYNTAX_ERROR, "syntax error at or near \"" + at.image + "\"")
        .withPosition(position(at));
  }

  @Override
  protected RuntimeException unsupported(String what, Token at) {
    return new SqlException(SqlState.FEATURE_NOT_SUPPORTED, what + " is not supported")
        .withPosition(position(at));
  }

  @Override
  protected RuntimeException unexpected(Token token) {
    return syntaxError(token);
  }

  @Override
  protected RuntimeException invalid(String message, Token at) {
    return new SqlException(SqlState.SYNTAX_ERROR, message).withPosition(position(at));
  }

  @Override
  protected SqlNode frameEnd(Token unit, SqlNode end, boolean lower) {
    return FrameEnd.of((SqlToken) unit).wrap(end, lower);
  }

  @Override
  protected void checkFrame(SqlNode lower, @Nullable SqlNode upper) {
    FrameEnd.check(lower, upper);
  }

  @Override
  protected void enter() {
    nesting.enter();
  }

  @Override
  protected SqlNode leave(SqlNode tree) {
    nesting.leave(tree);
    return tree;
  }

  @Override
  protected void checkGroupingSets(List<SqlNode> elements) {
    GroupingSets.requireFew(elements);
  }

  // ---- looking ahead

  @Override
  protected boolean queryInParentheses() {
    SqlToken first = peek(1);
    return first.kind == LPAREN && queryAt(first.index);
  }

  private int kindAt(int index) {
    return index < to ? tokens.get(index).kind : EOF;
  }

  private boolean queryAt(int parenthesis) {
    return switch (kindAt(parenthesis + 1)) {
      case SELECT, WITH, TABLE -> true;
      case VALUES -> kindAt(parenthesis + 2) == LPAREN;
      case LPAREN -> {
        int partner = tokens.get(parenthesis + 1).partner;
        yield partner >= 0
            && queryAt(parenthesis + 1)
            && switch (kindAt(partner + 1)) {
              case RPAREN, UNION, INTERSECT, EXCEPT, ORDER, LIMIT, OFFSET, FETCH, FOR -> true;
              default -> false;
            };
      }
      default -> false;
    };
  }

  @Override
  protected boolean typedLiteralAhead() {
    return TypeNames.literalAhead(this);
  }

  @Override
  protected boolean specialCallAhead() {
    return SpecialCalls.ahead(this);
  }

  // ---- types and literals

  @Override
  protected SqlDataTypeSpec dataType() throws ParseException {
    SqlToken first = peek(1);
    SqlType type = TypeNames.read(this).type();
    return TypeNameSpec.of(type, pos(first, getToken(0)));
  }

  @Override
  protected SqlNode typedLiteral() throws ParseException {
    SqlToken first = (SqlToken) getToken(0);
    SqlType type = TypeNames.readAfter(this, first).type();
    SqlToken string = expect(SCONST);
    if (type.equals(SqlType.INTERVAL)) {
      type = TypeNames.intervalFields(this, type);
    }
    SqlNode literal = SqlLiteral.createCharString(string.value, pos(string));
    return cast(literal, TypeNameSpec.of(type, pos(first)), pos(first));
  }

  @Override
  protected SqlNode number(Token token) {
    String text = ((SqlToken) token).value;
    boolean integer = token.kind == ICONST;
    if (integer && text.length() < 10) {
      return SqlLiteral.createExactNumeric(text, pos(token));
    }
    BigDecimal value = NumberLiterals.parse(text, token.beginColumn);
    if (integer ? value.toBigInteger().bitLength() < Long.SIZE : value.scale() > 0) {
      return SqlLiteral.createExactNumeric(value.toPlainString(), pos(token));
    }
    // Numeric without fraction, which Calcite would take for an integer.
    SqlNode string = SqlLiteral.createCharString(text, pos(token));
    return cast(string, TypeNameSpec.of(SqlType.NUMERIC, pos(token)), pos(token));
  }

  @Override
  protected SqlNode string(Token token) {
    return SqlLiteral.createCharString(((SqlToken) token).value, pos(token));
  }

  @Override
  protected SqlNode bitString(Token token) {
    throw unsupported("bit string literal", token);
  }

  @Override
  protected SqlNode parameter(Token token) {
    int number;
    try {
      number = Integer.parseInt(((SqlToken) token).value);
    } catch (NumberFormatException e) {
      number = 0;
    }
    if (number < 1 || number > 65_535) {
      throw new SqlException(SqlState.UNDEFINED_PARAMETER, "there is no parameter " + token.image)
          .withPosition(position(token));
    }
    parameterCount = Math.max(parameterCount, number);
    return new SqlDynamicParam(number - 1, pos(token));
  }

  @Override
  protected String identifier(Token token) {
    SqlToken word = (SqlToken) token;
    boolean name = word.kind == IDENT || (word.kind >= ALL && !word.quoted);
    if (!name) {
      throw syntaxError(word);
    }
    return word.value;
  }

  // ---- calls and operators

  @Override
  protected SqlNode sessionValue(Token word, @Nullable Token precision) {
    String name = ((SqlToken) word).value.equals("user") ? "current_user" : identifier(word);
    SqlNode value = SyntaxNodes.call(name, List.of(), pos(word));
    if (precision == null) {
      return value;
    }
    TypeKind kind =
        switch (name) {
          case "current_timestamp" -> TypeKind.TIMESTAMPTZ;
          case "localtimestamp" -> TypeKind.TIMESTAMP;
          case "current_time" -> TypeKind.TIMETZ;
          default -> TypeKind.TIME;
        };
    int digits = Math.min(Integer.parseInt(((SqlToken) precision).value), 6);
    SqlType type = new SqlType(kind, digits, -1, null);
    return cast(value, TypeNameSpec.of(type, pos(word)), pos(precision));
  }

  @Override
  protected SqlNode call(
      SqlIdentifier name,
      @Nullable SqlLiteral quantifier,
      List<SqlNode> arguments,
      SqlParserPos pos) {
    return SyntaxNodes.call(name, quantifier, NamedArguments.positional(name, arguments), pos);
  }

  @Override
  protected SqlNode variadic(SqlNode argument, Token word) {
    return SyntaxNodes.VARIADIC.createCall(pos(word), argument);
  }

  @Override
  protected SqlNode namedArgument(Token name, SqlNode argument) {
    return NamedArguments.named(new SqlIdentifier(identifier(name), pos(name)), argument);
  }

  @Override
  protected SqlNode binary(Token operator, SqlNode left, SqlNode right) {
    return Predicates.binary(((SqlToken) operator).value, left, right, pos(operator));
  }

  @Override
  protected SqlNode prefix(Token operator, SqlNode operand) {
    return SyntaxNodes.prefix(((SqlToken) operator).value, operand, pos(operator));
  }

  @Override
  protected Token qualifiedOperator() throws ParseException {
    SqlToken first = (SqlToken) getToken(0);
    expect(LPAREN);
    while (at(IDENT)) {
      next();
      expect(DOT);
    }
    SqlToken symbol = next();
    boolean operator = symbol.kind == OP || (symbol.kind >= PLUS && symbol.kind <= NE);
    if (!operator) {
      throw syntaxError(symbol);
    }
    expect(RPAREN);
    SqlToken token = new SqlToken(OP, symbol.image, symbol.value, false, first.start, symbol.end);
    token.index = first.index;
    return token;
  }

  @Override
  protected SqlNode quantified(
      Token operator, boolean negated, boolean all, SqlNode left, SqlNode right) {
    String symbol =
        switch (((SqlToken) operator).value) {
          case "like" -> "~~";
          case "ilike" -> "~~*";
          case String other -> other;
        };
    return SyntaxNodes.quantified(negated ? "!" + symbol : symbol, all, left, right, pos(operator));
  }

  @Override
  protected SqlNode like(
      Token operator, boolean negated, SqlNode left, SqlNode pattern, @Nullable SqlNode escape) {
    SqlParserPos at = pos(operator);
    String word = ((SqlToken) operator).value;
    SqlNode right = pattern;
    if (operator.kind == TO || word.equals("similar") || word.equals("to")) {
      List<SqlNode> arguments = new ArrayList<>(List.of(pattern));
      if (escape != null) {
        arguments.add(escape);
      }
      right = SyntaxNodes.call("similar_to_escape", arguments, at);
      return SyntaxNodes.binary(negated ? "!~" : "~", left, right, at);
    }
    if (escape != null) {
      right = SyntaxNodes.call("like_escape", List.of(pattern, escape), at);
    }
    String symbol = (negated ? "!" : "") + (word.equals("ilike") ? "~~*" : "~~");
    return SyntaxNodes.binary(symbol, left, right, at);
  }

  @Override
  protected SqlNode between(
      Token operator,
      boolean negated,
      boolean symmetric,
      SqlNode operand,
      SqlNode lower,
      SqlNode upper) {
    return Predicates.between(negated, symmetric, operand, lower, upper, pos(operator));
  }

  @Override
  protected SqlNode in(Token operator, boolean negated, SqlNode left, SqlNode right) {
    return Predicates.in(negated, left, right, pos(operator));
  }

  @Override
  protected SqlNode cast(SqlNode operand, SqlDataTypeSpec type, SqlParserPos pos) {
    // The constants of `ARRAY[1, 'NaN']::float8[]` have no type in common but that one.
    if (operand instanceof SqlCall array
        && isArrayOfConstants(array)
        && type.getTypeNameSpec() instanceof TypeNameSpec name
        && name.type().isArray()) {
      for (int i = 0; i < array.operandCount(); i++) {
        SqlType part =
            array.operand(i) instanceof SqlLiteral ? name.type().elementType() : name.type();
        array.setOperand(i, cast(array.operand(i), TypeNameSpec.of(part, pos), pos));
      }
    }
    return SqlStdOperatorTable.CAST.createCall(pos, operand, type);
  }

  private static boolean isArrayOfConstants(SqlNode node) {
    return node instanceof SqlCall array
        && array.getKind() == SqlKind.ARRAY_VALUE_CONSTRUCTOR
        && (array.getOperandList().stream().allMatch(SqlLiteral.class::isInstance)
            || array.getOperandList().stream().allMatch(QueryParser::isArrayOfConstants));
  }

  @Override
  protected SqlNode collate(SqlNode operand, SqlIdentifier collation) {
    String name = collation.names.getLast();
    return switch (name) {
      case "default", "C", "POSIX", "ucs_basic", "C.UTF-8", "C.utf8" -> operand;
      default ->
          throw new SqlException(
                  SqlState.UNDEFINED_OBJECT,
                  "collation \"" + name + "\" for encoding \"UTF8\" does not exist")
              .withPosition(collation.getParserPosition().getColumnNum());
    };
  }

  @Override
  protected SqlNode atTimeZone(SqlNode operand, SqlNode zone, SqlParserPos pos) {
    return SyntaxNodes.call("timezone", List.of(zone, operand), pos);
  }

  @Override
  protected SqlNode subscripted(SqlNode operand, SqlParserPos pos) throws ParseException {
    return Subscripts.parse(this, pos).of(operand);
  }

  @Override
  protected SqlNode allFields(SqlNode operand, SqlParserPos pos) {
    return SyntaxNodes.field(operand, SyntaxNodes.ALL_FIELDS, pos);
  }

  @Override
  protected SqlNode field(SqlNode operand, Token name) {
    return SqlStdOperatorTable.DOT.createCall(
        pos(name), operand, new SqlIdentifier(identifier(name), pos(name)));
  }

  @Override
  protected SqlNode specialCall() throws ParseException {
    return SpecialCalls.read(this, (SqlToken) getToken(0));
  }

  // ---- queries

  @Override
  protected SqlNode distinctOn(SqlSelect select, List<SqlNode> keys, Token on) {
    return DistinctOn.of(select, keys, pos(on));
  }

  /// Below WITH: whoever rewrites a SELECT finds its order right above it.
  @Override
  protected SqlNode ordered(
      SqlNode query,
      SqlNodeList order,
      @Nullable SqlNode offset,
      @Nullable SqlNode limit,
      SqlParserPos pos) {
    if (query instanceof SqlOrderBy inner) {
      // `(… LIMIT 1) ORDER BY …`: the parentheses mean nothing.
      SqlNode both =
          once(
              inner.orderList.isEmpty() ? null : inner.orderList,
              order.isEmpty() ? null : order,
              "ORDER BY");
      return ordered(
          inner.query,
          both == null ? SqlNodeList.EMPTY : (SqlNodeList) both,
          once(inner.offset, offset, "OFFSET"),
          once(inner.fetch, limit, "LIMIT"),
          pos);
    }
    return query instanceof SqlWith with
        ? new SqlWith(
            with.getParserPosition(), with.withList, ordered(with.body, order, offset, limit, pos))
        : new SqlOrderBy(
            pos,
            WithTies.count(limit) == null ? query : WithTies.rankable(query, order),
            order,
            offset,
            limit);
  }

  private static @Nullable SqlNode once(
      @Nullable SqlNode inner, @Nullable SqlNode outer, String clause) {
    if (inner != null && outer != null) {
      throw new SqlException(SqlState.SYNTAX_ERROR, "multiple " + clause + " clauses not allowed");
    }
    return inner == null ? outer : inner;
  }

  @Override
  protected List<SqlNode> distinctSets(List<SqlNode> elements) {
    return List.of(GroupingSets.distinct(elements));
  }

  @Override
  protected SqlNode simpleCase(
      SqlNode operand,
      List<SqlNode> whens,
      List<SqlNode> thens,
      @Nullable SqlNode otherwise,
      SqlParserPos pos) {
    return SharedOperands.simpleCase(operand, whens, thens, otherwise, pos);
  }

  @Override
  protected SqlNode chain(SqlOperator operator, List<SqlNode> operands, List<SqlParserPos> places) {
    return Chains.of(operator, operands, places);
  }

  @Override
  protected SqlNode normalized(SqlNode operand, boolean negated) {
    SqlToken first = peek(0);
    SqlParserPos pos = pos(first);
    String form = first.is("normalized") ? "nfc" : first.value;
    if (!first.is("normalized")) {
      next();
    }
    SqlNode test =
        SyntaxNodes.call(
            "is_normalized", List.of(operand, SqlLiteral.createCharString(form, pos)), pos);
    return negated ? SqlStdOperatorTable.NOT.createCall(pos, test) : test;
  }

  @Override
  protected SqlNode named(SqlNode expression, @Nullable SqlIdentifier alias) {
    if (alias != null) {
      return SqlStdOperatorTable.AS.createCall(expression.getParserPosition(), expression, alias);
    }
    if (expression instanceof SqlIdentifier) {
      return expression;
    }
    SqlIdentifier name =
        new SqlIdentifier(ColumnNames.of(expression), expression.getParserPosition());
    return SqlStdOperatorTable.AS.createCall(expression.getParserPosition(), expression, name);
  }

  /// Only where nobody counts the columns: as a statement of its own, and in FROM.
  @Override
  protected SqlNode noColumn(Token select) {
    int index = ((SqlToken) select).index;
    int before = index < 1 ? SEMICOLON : tokens.get(index - 1).kind;
    boolean inFrom =
        before == LPAREN
            && index > 1
            && Set.of(FROM, JOIN, LATERAL).contains(tokens.get(index - 2).kind);
    if ((before != SEMICOLON && !inFrom) || at(UNION) || at(INTERSECT) || at(EXCEPT)) {
      throw unsupported("SELECT without columns", select);
    }
    return named(
        SqlLiteral.createBoolean(true, pos(select)),
        new SqlIdentifier(ColumnNames.PLACEHOLDER, pos(select)));
  }

  @Override
  protected void distinguish(List<SqlNode> items) {
    Limits.requireResultColumns(items.size());
    ColumnNames.distinguish(items);
  }

  @Override
  protected SqlNode overlaps(Token operator, SqlNode left, SqlNode right) {
    if (left.getKind() != SqlKind.ROW
        || right.getKind() != SqlKind.ROW
        || ((SqlCall) left).operandCount() != 2
        || ((SqlCall) right).operandCount() != 2) {
      throw invalid("wrong number of parameters on either side of OVERLAPS expression", operator);
    }
    List<SqlNode> ends = new ArrayList<>(((SqlCall) left).getOperandList());
    ends.addAll(((SqlCall) right).getOperandList());
    return SyntaxNodes.call("overlaps", ends, pos(operator));
  }

  /// `ROWS FROM (f(...), g(...))`: the sets side by side, as unnest has arrays.
  @Override
  protected SqlNode rowsFrom(List<SqlNode> functions, SqlParserPos pos) {
    if (functions.size() == 1) {
      return functions.getFirst();
    }
    List<SqlNode> arrays = new ArrayList<>();
    functions.forEach(function -> arrays.add(SyntaxNodes.asArray((SqlCall) function)));
    return SyntaxNodes.call("unnest", arrays, pos);
  }

  @Override
  protected SqlNode tableFunction(SqlNode call, boolean ordinality) {
    return SqlStdOperatorTable.LATERAL.createCall(
        call.getParserPosition(),
        SqlStdOperatorTable.COLLECTION_TABLE.createCall(
            call.getParserPosition(), SyntaxNodes.fromFunction(call, ordinality)));
  }

  @Override
  protected SqlNode alias(
      SqlNode table, SqlIdentifier name, @Nullable SqlNodeList columns, Token at) {
    List<SqlNode> operands = new ArrayList<>(List.of(table, name));
    if (definitions != null) {
      operands.set(0, withDefinitions(table, definitions));
      definitions = null;
    }
    if (columns != null) {
      operands.addAll(columns.getList());
    } else if (table.getKind() == SqlKind.LATERAL
        && ((SqlCall) table).operand(0).getKind() == SqlKind.COLLECTION_TABLE) {
      // The one column of a function is called as the table.
      SqlNode function = ((SqlCall) ((SqlCall) table).operand(0)).operand(0);
      operands.addAll(SyntaxNodes.columnsByAlias(function, name));
    } else if (table.getKind() == SqlKind.VALUES) {
      int width = ((SqlCall) ((SqlCall) table).operand(0)).operandCount();
      for (int i = 1; i <= width; i++) {
        operands.add(new SqlIdentifier("column" + i, pos(at)));
      }
    }
    return SqlStdOperatorTable.AS.createCall(pos(at), operands);
  }

  private SqlNode withDefinitions(SqlNode table, RowType columns) {
    if (table.getKind() != SqlKind.LATERAL
        || ((SqlCall) table).operand(0).getKind() != SqlKind.COLLECTION_TABLE) {
      throw syntaxError(getToken(0));
    }
    SqlCall collection = ((SqlCall) table).operand(0);
    SqlNode function = SyntaxNodes.withColumns(collection.operand(0), columns);
    return SqlStdOperatorTable.LATERAL.createCall(
        table.getParserPosition(),
        SqlStdOperatorTable.COLLECTION_TABLE.createCall(table.getParserPosition(), function));
  }

  @Override
  protected SqlNodeList columnDefinitions() throws ParseException {
    SqlToken first = peek(1);
    List<SqlNode> names = new ArrayList<>();
    List<RowType.Field> fields = new ArrayList<>();
    do {
      SqlIdentifier name = SimpleIdentifier();
      names.add(name);
      fields.add(new RowType.Field(name.getSimple(), TypeNames.read(this).type()));
    } while (accept(COMMA));
    definitions = RowType.of(fields);
    return new SqlNodeList(names, pos(first));
  }

  @Override
  protected void lockingClause(SqlNode query) throws ParseException {
    LockingClause.read(this).applyTo(query);
  }

  @Override
  protected SqlNode checkedWithBody() throws ParseException {
    SqlToken verb = peek(1);
    Changes reader = changes;
    boolean change = verb.is("insert") || verb.is("update") || verb.is("delete");
    return change && reader != null ? new DmlNode(reader.read(verb), pos(verb)) : QueryExpression();
  }

  @Override
  protected SqlNode searchAndCycle(SqlWithItem item) throws ParseException {
    return word(1, "search") || word(1, "cycle") ? new SearchAndCycle(this, item).read() : item;
  }
}
