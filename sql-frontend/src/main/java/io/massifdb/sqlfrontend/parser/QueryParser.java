package io.massifdb.sqlfrontend.parser;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.OperatorPrecedence.Level;
import io.massifdb.sqlfrontend.parser.OperatorPrecedence.Place;
import io.massifdb.sqlfrontend.parser.generated.MassifGrammar;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.parser.generated.Token;
import io.massifdb.sqlfrontend.tree.AsOf;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.LockingClause;
import io.massifdb.sqlfrontend.tree.Node;
import io.massifdb.sqlfrontend.tree.QueryExpr;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.WindowSpec;
import io.massifdb.sqlfrontend.tree.With;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// The generated grammar with the trees that its productions make, and the parts of PostgreSQL's
/// syntax that are easier to read by hand. Confined to one thread and one statement.
public class QueryParser extends MassifGrammar {
  final String sql;

  /// Each `=` that was read with the constant NULL as an operand.
  final List<SqlToken> nullEqualities = new ArrayList<>(0);

  private final List<SqlToken> tokens;
  private final int to;
  private final Nesting nesting;
  final OperatorPrecedence operators = new OperatorPrecedence(this);

  private @Nullable Into into;
  private int parameterCount;
  private @Nullable Changes changes;
  private @Nullable AsOf firstAsOf;

  /// The last key word that was found to name a function, a parameter, a type or a role.
  private @Nullable SqlToken functionName;

  /// The first key word that was read as a name where PostgreSQL takes it for none.
  private @Nullable SqlToken misplaced;

  /// Reads a statement that changes rows, in WITH.
  interface Changes {
    Statement read(SqlToken verb, @Nullable With with) throws ParseException;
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
  record Into(
      SqlIdentifier name, boolean temporary, boolean unlogged, SqlToken first, SqlToken last) {}

  /// The INTO read since the last call.
  @Nullable Into takeInto() {
    Into taken = into;
    into = null;
    return taken;
  }

  @Override
  protected void intoClause() throws ParseException {
    SqlToken first = peek(0);
    // Each of these words may also be the table's name.
    if ((word(1, "local") || word(1, "global")) && (word(2, "temporary") || word(2, "temp"))) {
      next();
    }
    boolean named = peek(2).kind == IDENT || peek(2).kind == TABLE;
    boolean temporary = named && (accept("temporary") || accept("temp"));
    boolean unlogged = named && !temporary && accept("unlogged");
    accept(TABLE);
    SqlIdentifier name = CompoundIdentifier();
    if (into != null || isInParentheses(first)) {
      throw invalid("SELECT ... INTO is not allowed here", first);
    }
    into = new Into(name, temporary, unlogged, first, peek(0));
  }

  private boolean isInParentheses(SqlToken token) {
    int depth = 0;
    for (SqlToken before : tokens.subList(0, token.index)) {
      depth += before.kind == LPAREN ? 1 : before.kind == RPAREN ? -1 : 0;
    }
    return depth > 0;
  }

  @Override
  protected @Nullable AsOf asOf(@Nullable AsOf earlier) {
    if (!atAsOf()) {
      return earlier;
    }
    if (earlier != null) {
      throw unsupported("a second AS OF SYSTEM TIME for one table", peek(1));
    }
    AsOfClause clause = AsOfClause.read(sql, tokens, peek(1).index);
    while (peek(1).index < clause.next()) {
      next();
    }
    if (firstAsOf == null) {
      firstAsOf = clause.asOf();
    }
    return clause.asOf();
  }

  boolean atAsOf() {
    return AsOfClause.startsAt(tokens, peek(1).index);
  }

  /// The first AS OF SYSTEM TIME that was read behind a table.
  @Nullable AsOf firstAsOf() {
    return firstAsOf;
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

  /// Consumes the word if it is next.
  public boolean accept(String lowerCase) {
    if (word(1, lowerCase)) {
      next();
      return true;
    }
    return false;
  }

  /// Consumes both words if they are next.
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

  @Override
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

  /// Returns the text from `first` to the last token read, omitting the tokens `from` to `to`.
  String textWithout(SqlToken first, SqlToken from, SqlToken to) {
    return sql.substring(first.start, from.start)
        + sql.substring(to.end, ((SqlToken) getToken(0)).end);
  }

  SqlException syntaxError(Token token) {
    SqlToken at = (SqlToken) token;
    // The grammar may have taken `AS OF` or `AS OF SYSTEM` for an alias.
    for (int start = at.index; start > at.index - AsOfClause.WORDS; start--) {
      if (AsOfClause.startsAt(tokens, start)) {
        return new SqlException(
                SqlState.FEATURE_NOT_SUPPORTED, "AS OF SYSTEM TIME is not allowed here")
            .withHint("Put it right behind the name or the alias of each table to read in FROM.")
            .withPosition(position(tokens.get(start)));
      }
    }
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
  protected void enter() {
    nesting.enter();
  }

  @Override
  protected void leave(Node tree) {
    nesting.leave(tree);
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
      case IDENT -> kindAt(parenthesis + 2) == LPAREN && tokens.get(parenthesis + 1).is("values");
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

  @Override
  protected boolean specialTableFunctionAhead() {
    return at(CAST) || SpecialCalls.aheadInFrom(this);
  }

  /// Whether one of these tokens stands directly in the parentheses that open at `open`.
  boolean holds(SqlToken open, Set<Integer> kinds) {
    return Each.any(directlyIn(open), it -> kinds.contains(it.kind));
  }

  /// The tokens that stand directly in the parentheses that open at `open`. Of inner parentheses
  /// and brackets it has only the opening one.
  List<SqlToken> directlyIn(SqlToken open) {
    List<SqlToken> inside = new ArrayList<>();
    for (int i = open.index + 1; i < open.partner; i = Math.max(i, tokens.get(i).partner) + 1) {
      inside.add(tokens.get(i));
    }
    return inside;
  }

  // ---- key words as names

  @Override
  protected boolean isBareLabel(int ahead) {
    return KeyWords.isBareLabel(peek(ahead));
  }

  @Override
  protected boolean endsSelectList(int ahead, boolean orItem) {
    return KeyWords.endsSelectList(peek(ahead)) || (orItem && peek(ahead).kind == COMMA);
  }

  /// Lets the next word be the name of a function, a parameter, a type or a role.
  void allowFunctionName() {
    if (KeyWords.isTypeOrFunctionName(peek(1))) {
      functionName = peek(1);
      makeIdentifier();
    }
  }

  /// Notes the word as misplaced unless it `fits` where it was read.
  void checkWord(SqlToken word, boolean fits) {
    if (!fits && misplaced == null) {
      misplaced = word;
    }
  }

  void refuseMisplacedWord() {
    SqlToken word = misplaced;
    if (word != null) {
      throw syntaxError(word)
          .withHint("\"" + word.value + "\" is a key word. Put it in double quotes here.");
    }
  }

  @Override
  protected void checkBareLabel() {
    checkWord(peek(1), !KeyWords.needsAs(peek(1)));
  }

  @Override
  protected String parameterName(Token token) {
    SqlToken word = (SqlToken) token;
    checkWord(word, KeyWords.mayNameRoutine(word));
    return label(word);
  }

  @Override
  protected void findFunctionName() {
    if (KeyWords.isTypeOrFunctionName(peek(1))
        && switch (peek(2).kind) {
          case LPAREN -> !at(CURRENT_SCHEMA) || peek(3).kind != RPAREN;
          case SCONST, EQUALS_GREATER, COLON_EQUALS -> true;
          default -> false;
        }) {
      allowFunctionName();
    }
  }

  @Override
  protected void requireFunctionName(SqlIdentifier name) {
    if (name.names.size() == 1 && KeyWords.isNoFunctionName(peek(0))) {
      throw syntaxError(peek(1));
    }
    checkWord(peek(0), name.names.size() > 1 || KeyWords.mayBeCalled(peek(0)));
  }

  // ---- types and literals

  @Override
  protected SqlType columnType() throws ParseException {
    SqlType type = dataType();
    if (at(COLLATE)) {
      throw unsupported("COLLATE in a column definition list", peek(1));
    }
    return type;
  }

  @Override
  protected SqlType dataType() {
    return TypeNames.read(this).type();
  }

  @Override
  protected Expr typedLiteral() {
    SqlToken first = peek(0);
    SqlType type = TypeNames.readAfter(this, first).type();
    SqlToken string = expect(SCONST);
    if (type.equals(SqlType.INTERVAL)) {
      type = TypeNames.intervalFields(this, type);
    }
    return new Expr.Cast(
        Expr.Literal.string(string.value, string.beginColumn), type, first.beginColumn);
  }

  @Override
  protected Expr literal(Token token) {
    String text = ((SqlToken) token).value;
    int position = token.beginColumn;
    if (token.kind == BCONST) {
      return new Expr.Cast(Expr.Literal.string(text, position), SqlType.of(TypeKind.BIT), position);
    }
    if (token.kind == SCONST) {
      Expr string =
          new Expr.Literal(Expr.Literal.Kind.STRING, text, position, ((SqlToken) token).stored);
      boolean national = Character.toLowerCase(token.image.charAt(0)) == 'n';
      return national ? new Expr.Cast(string, SqlType.CHAR, position) : string;
    }
    return new Expr.Literal(
        token.kind == ICONST ? Expr.Literal.Kind.INTEGER : Expr.Literal.Kind.DECIMAL,
        text,
        position);
  }

  @Override
  protected Expr parameter(Token token) {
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
    return new Expr.Parameter(number - 1, token.beginColumn);
  }

  @Override
  protected String identifier(Token token) {
    SqlToken word = (SqlToken) token;
    checkWord(
        word,
        !KeyWords.isTypeOrFunctionName(word)
            || word.equals(functionName)
            || (word.index > 0 && kindAt(word.index - 1) == DOT));
    return label(word);
  }

  @Override
  protected String label(Token token) {
    SqlToken word = (SqlToken) token;
    boolean name = word.kind == IDENT || (word.kind >= ALL && !word.quoted);
    if (!name) {
      throw syntaxError(word);
    }
    return word.value;
  }

  // ---- calls and operators

  @Override
  protected Expr expression(boolean selectItem) throws ParseException {
    enter();
    Expr expression = operators.read(Level.OR, selectItem ? Place.SELECT_ITEM : Place.ANYWHERE);
    leave(expression);
    return expression;
  }

  @Override
  protected Expr signedOperand() throws ParseException {
    return operand(Level.SIGN);
  }

  /// Reads an operand that needs parentheses around operators looser than this.
  Expr operand(Level loosest) throws ParseException {
    if (at(NOT) || at(OP)) {
      throw syntaxError(peek(1));
    }
    return word(1, "operator") && peek(2).kind == LPAREN
        ? PrimaryExpression()
        : operators.read(loosest, Place.ANYWHERE);
  }

  @Override
  protected boolean sortOperator() {
    boolean qualified = word(1, "operator") && peek(2).kind == LPAREN && accept("operator");
    SqlToken operator = qualified ? (SqlToken) qualifiedOperator() : operatorName();
    boolean builtIn = operator.schema == null || operator.schema.equals(SystemSchemas.PG_CATALOG);
    if (!builtIn || !(operator.value.equals("<") || operator.value.equals(">"))) {
      throw unsupported("ORDER BY with USING and an operator other than < or >", operator);
    }
    return operator.value.equals(">");
  }

  @Override
  protected Expr sessionValue(Token word, @Nullable Token precision) {
    String name = label(word);
    Expr value = Expr.Call.of(name, List.of(), word.beginColumn, Expr.Call.Flag.SQL_SYNTAX);
    if (precision == null) {
      return value;
    }
    TypeKind kind =
        switch (name) {
          case "current_timestamp" -> TypeKind.TIMESTAMPTZ;
          case "localtimestamp" -> TypeKind.TIMESTAMP;
          case "current_time" -> TypeKind.TIMETZ;
          case "localtime" -> TypeKind.TIME;
          default -> throw syntaxError(precision);
        };
    int digits = Math.min(Integer.parseInt(((SqlToken) precision).value), 6);
    return new Expr.Cast(value, new SqlType(kind, digits, -1, null), precision.beginColumn);
  }

  String symbol(Token operator, boolean negated) {
    String symbol =
        switch (operator.kind) {
          case LIKE -> "~~";
          case ILIKE -> "~~*";
          case SIMILAR -> "~";
          default -> ((SqlToken) operator).value;
        };
    return negated ? "!" + symbol : symbol.equals("!=") ? "<>" : symbol;
  }

  /// A minus before a number makes a negative literal.
  Expr prefix(Token operator, Expr operand) {
    if (operator.kind == MINUS && operand instanceof Expr.Literal number && number.isNumber()) {
      String text = number.text();
      return new Expr.Literal(
          number.kind(),
          text.startsWith("-") ? text.substring(1) : "-" + text,
          operator.beginColumn);
    }
    return binary(operator, null, operand);
  }

  Token qualifiedOperator() {
    SqlToken first = (SqlToken) getToken(0);
    expect(LPAREN);
    SqlToken symbol = operatorName();
    expect(RPAREN);
    SqlToken token = new SqlToken(OP, symbol.image, symbol.value, false, first.start, symbol.end);
    token.index = first.index;
    token.schema = symbol.schema;
    return token;
  }

  @Override
  protected boolean isBuiltIn(SqlIdentifier function) {
    return ((SqlToken) token).stored && !StoredText.isReference(function.names.getLast());
  }

  /// `schema.symbol`, or the symbol alone.
  SqlToken operatorName() {
    String schema = null;
    while (at(IDENT)) {
      schema = next().value;
      expect(DOT);
    }
    SqlToken symbol = next();
    if (symbol.kind != OP && (symbol.kind < PLUS || symbol.kind > NE)) {
      throw syntaxError(symbol);
    }
    symbol.schema = schema;
    return symbol;
  }

  Expr binary(Token operator, @Nullable Expr left, Expr right) {
    if (operator.kind == EQ && left != null && (isNull(left) || isNull(right))) {
      nullEqualities.add((SqlToken) operator);
    }
    return new Expr.Operator(
        ((SqlToken) operator).stored ? SystemSchemas.PG_CATALOG : ((SqlToken) operator).schema,
        symbol(operator, false),
        left,
        right,
        operator.beginColumn);
  }

  private static boolean isNull(Expr operand) {
    return operand instanceof Expr.Literal it && it.kind() == Expr.Literal.Kind.NULL;
  }

  Expr like(Token operator, boolean negated, Expr left, Expr pattern, @Nullable Expr escape) {
    int position = operator.beginColumn;
    List<Expr> arguments = escape == null ? List.of(pattern) : List.of(pattern, escape);
    Expr right =
        operator.kind == SIMILAR
            ? Expr.Call.of("similar_to_escape", arguments, position)
            : escape == null ? pattern : Expr.Call.of("like_escape", arguments, position);
    return new Expr.Operator(
        ((SqlToken) operator).stored ? SystemSchemas.PG_CATALOG : null,
        symbol(operator, negated),
        left,
        right,
        position);
  }

  @Override
  protected List<Expr.Index> indexes() throws ParseException {
    List<Expr.Index> indexes = new ArrayList<>();
    do {
      Expr first = at(COLON) ? null : Expression();
      indexes.add(
          accept(COLON)
              ? new Expr.Index(true, first, at(RBRACKET) ? null : Expression())
              : new Expr.Index(false, null, first));
      expect(RBRACKET);
    } while (accept(LBRACKET));
    return indexes;
  }

  @Override
  protected Expr specialCall() throws ParseException {
    return SpecialCalls.read(this, peek(0));
  }

  Expr overlaps(Token operator, Expr left, Expr right) {
    if (!(left instanceof Expr.Row first && first.fields().size() == 2)
        || !(right instanceof Expr.Row second && second.fields().size() == 2)) {
      throw invalid("wrong number of parameters on either side of OVERLAPS expression", operator);
    }
    List<Expr> ends = new ArrayList<>(first.fields());
    ends.addAll(second.fields());
    return Expr.Call.of("overlaps", ends, operator.beginColumn, Expr.Call.Flag.SQL_SYNTAX);
  }

  // ---- queries

  @Override
  protected QueryExpr withClauses(QueryExpr query, QueryExpr clauses) {
    return clauses.isBare() ? query : QueryClauses.merged(query, clauses);
  }

  @Override
  protected LockingClause lockingClause() throws ParseException {
    return QueryClauses.locking(this);
  }

  static boolean beginsChange(SqlToken verb) {
    return verb.is("insert") || verb.is("update") || verb.is("delete") || verb.is("merge");
  }

  @Override
  protected Statement cteBody() throws ParseException {
    enter();
    With with = at(WITH) ? WithClause() : null;
    SqlToken verb = peek(1);
    Changes reader = changes;
    Statement body =
        beginsChange(verb) && reader != null
            ? reader.read(verb, with)
            : new Statement.Query(QueryAfterWith(with));
    nesting.leave(body);
    return body;
  }

  @Override
  protected With.@Nullable Search search() throws ParseException {
    return QueryClauses.search(this);
  }

  @Override
  protected With.@Nullable Cycle cycle() throws ParseException {
    return QueryClauses.cycle(this);
  }

  @Override
  protected WindowSpec.Frame frame() throws ParseException {
    return QueryClauses.frame(this);
  }
}
