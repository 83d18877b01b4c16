package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.*;

import io.massifdb.catalog.descriptor.TableProperties;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.lexer.SqlScanner;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.OperatorPrecedence.Level;
import io.massifdb.sqlfrontend.parser.OperatorPrecedence.Place;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.AsOf;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.JobStatement;
import io.massifdb.sqlfrontend.tree.Only;
import io.massifdb.sqlfrontend.tree.QueryExpr;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Statement.Query;
import io.massifdb.sqlfrontend.tree.Trees;
import io.massifdb.sqlfrontend.tree.Utility;
import io.massifdb.sqlfrontend.tree.With;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// Chooses the parser of a statement by its first words. Confined to one statement.
final class StatementParser {
  final QueryParser in;
  final IgnoredClauses ignored;

  /// Whether the statement has AS OF SYSTEM TIME.
  final boolean readsThePast;

  private SqlToken start;

  StatementParser(String sql, List<SqlToken> tokens, int from, int to, boolean readsThePast) {
    this.readsThePast = readsThePast;
    this.in = new QueryParser(sql, tokens, from, to);
    this.ignored = new IgnoredClauses(this);
    this.start = in.peek(1);
    this.in.changes(this::change);
  }

  int parameterCount() {
    return in.parameterCount();
  }

  Statement wholeStatement() {
    try {
      Statement statement = anyStatement();
      end();
      AsOf past = in.firstAsOf();
      if (past != null && !mayReadPastTables(statement)) {
        throw pastInDefinition(past.position());
      }
      return statement;
    } catch (ParseException e) {
      throw in.syntaxError(e.currentToken == null ? in.peek(1) : e.currentToken.next);
    }
  }

  /// A definition would outlive the history that it reads.
  private static boolean mayReadPastTables(Statement statement) {
    return switch (statement) {
      case Statement.Planned _, Utility.Copy _, Utility.DeclareCursor _ -> true;
      case Ddl.CreateTableAs it -> !it.materializedView();
      case Utility.Explain it -> mayReadPastTables(it.statement());
      case Utility.Prepare it -> mayReadPastTables(it.statement());
      default -> false;
    };
  }

  static SqlException pastInDefinition(int position) {
    return new SqlException(
            SqlState.FEATURE_NOT_SUPPORTED,
            "AS OF SYSTEM TIME is only allowed in queries and in statements that write rows")
        .withDetail("A stored definition cannot read the past.")
        .withPosition(position);
  }

  /// Returns the text of a query whose rows this statement writes. It is parsed again by itself,
  /// where AS OF SYSTEM TIME must still apply to its table alone.
  String sourceText(String query) {
    return readsWhollyInPast(query) ? "(" + query + ")" : query;
  }

  /// Returns the text of the statement that was just read for EXPLAIN, PREPARE or DECLARE. These
  /// cannot move their transaction to the past, as that statement by itself would.
  String heldText(SqlToken first) {
    String text = in.textSince(first);
    if (readsWhollyInPast(text)) {
      throw in.unsupported("AS OF SYSTEM TIME for a whole query within another statement", first);
    }
    return text;
  }

  private boolean readsWhollyInPast(String text) {
    return in.firstAsOf() != null && SqlParser.parseOne(text).asOf() != null;
  }

  Statement.Expression wholeExpression() {
    try {
      SqlToken first = in.peek(1);
      Expr node = in.Expression();
      Statement.Expression expression = new Statement.Expression(in.textSince(first), node);
      end();
      return expression;
    } catch (ParseException e) {
      throw in.syntaxError(e.currentToken == null ? in.peek(1) : e.currentToken.next);
    }
  }

  private void end() {
    QueryParser.Into into = in.takeInto();
    if (into != null) {
      throw in.invalid("SELECT ... INTO is not allowed here", into.first());
    }
    if (!in.at(EOF)) {
      throw in.syntaxError(in.peek(1));
    }
  }

  /// Reads a nested statement. Job statements cannot be nested, because the audit log and secret
  /// redaction look at a text's first words.
  Statement statement() throws ParseException {
    SqlToken first = in.peek(1);
    Statement statement = anyStatement();
    if (statement instanceof JobStatement) {
      throw in.syntaxError(first);
    }
    return statement;
  }

  private Statement anyStatement() throws ParseException {
    SqlToken first = in.peek(1);
    start = first;
    if (first.kind == LPAREN || first.is("select") || first.is("values") || first.is("table")) {
      return into(first, readQuery());
    }
    if (first.kind == WITH) {
      return into(first, with());
    }
    if (first.quoted
        || !SqlScanner.isWordStart(first.image.isEmpty() ? ' ' : first.image.charAt(0))) {
      throw in.syntaxError(first);
    }
    if (SubscriptionParser.applies(in)) {
      return new SubscriptionParser(this).statement();
    }
    if (ScheduleParser.applies(in)) {
      return new ScheduleParser(this).statement();
    }
    Statement absent = UnsupportedObjects.read(this);
    if (absent != null) {
      return absent;
    }
    return switch (first.value) {
      case "insert" -> new DmlParser(this).insert(null);
      case "update" -> new DmlParser(this).outermostUpdate();
      case "delete" -> new DmlParser(this).delete(null);
      case "create" -> new DdlParser(this).create();
      case "drop" -> new DdlParser(this).drop();
      case "alter" -> new AlterParser(this).alter();
      case "truncate", "copy", "lock", "comment", "grant", "revoke", "analyze", "analyse" ->
          new UtilityParser(this).statement(first.value);
      case "vacuum", "cluster", "checkpoint", "listen", "notify", "unlisten" ->
          new UtilityParser(this).statement(first.value);
      case "explain", "prepare", "execute", "deallocate" ->
          new CursorParser(this).statement(first.value);
      case "declare", "fetch", "move", "close" -> new CursorParser(this).statement(first.value);
      case "begin", "start", "commit", "end", "rollback", "abort", "savepoint", "release" ->
          new SessionParser(this).transaction(first.value);
      case "set", "reset", "show", "discard" -> new SessionParser(this).session(first.value);
      case "backup" -> new BackupParser(this).backup();
      case "restore" -> new BackupParser(this).restore();
      case "pause", "resume", "cancel" -> new BackupParser(this).controlJob();
      case "check" -> new RepairParser(this).checkTable();
      case "reindex" -> new RepairParser(this).reindex();
      case "call" -> new RoutineParser(this).call();
      case "do" -> new RoutineParser(this).anonymousBlock();
      case "refresh" -> refresh();
      case "merge" -> new MergeParser(this).merge(null);
      case "reassign" -> {
        in.next();
        yield new GrantParser(this).owned(true);
      }
      case "import" -> throw in.unsupported("IMPORT FOREIGN SCHEMA", first);
      case "security" -> throw in.unsupported("SECURITY LABEL", first);
      case "load" -> throw in.unsupported("LOAD", first);
      default -> throw in.syntaxError(first);
    };
  }

  private Statement refresh() throws ParseException {
    in.next();
    in.expect("materialized");
    in.expect("view");
    boolean concurrently = in.accept("concurrently");
    SqlIdentifier name = name();
    boolean withData = true;
    if (in.accept(WITH)) {
      withData = !in.accept("no");
      in.expect("data");
    }
    if (concurrently && !withData) {
      throw in.invalid(
          "REFRESH options CONCURRENTLY and WITH NO DATA cannot be used together", in.peek(0));
    }
    return new Ddl.RefreshMaterializedView(name, concurrently, withData);
  }

  /// `SELECT … INTO t` makes a table, as CREATE TABLE AS does.
  private Statement into(SqlToken first, Statement read) {
    QueryParser.Into into = in.takeInto();
    if (into == null || !(read instanceof Query query)) {
      return read;
    }
    String text = sourceText(in.textWithout(first, into.first(), into.last()));
    return new Ddl.CreateTableAs(
        into.name(),
        false,
        into.temporary(),
        false,
        TableProperties.OnCommit.KEEP,
        List.of(),
        query,
        text,
        true,
        new Ddl.TableOptions(into.unlogged(), Map.of()));
  }

  Query query() throws ParseException {
    Query query = readQuery();
    QueryParser.Into into = in.takeInto();
    if (into != null) {
      throw in.invalid("SELECT ... INTO is not allowed here", into.first());
    }
    return query;
  }

  private Query readQuery() throws ParseException {
    return new Query(in.QueryExpression());
  }

  private Statement change(SqlToken verb, @Nullable With with) throws ParseException {
    DmlParser parser = new DmlParser(this);
    return switch (verb.value) {
      case "insert" -> parser.insert(with);
      case "update" -> parser.update(with);
      case "merge" -> new MergeParser(this).merge(with);
      default -> parser.delete(with);
    };
  }

  private Statement with() throws ParseException {
    With list = in.WithClause();
    SqlToken verb = in.peek(1);
    if (QueryParser.beginsChange(verb)) {
      return change(verb, list);
    }
    in.enter();
    QueryExpr query = in.QueryAfterWith(list);
    in.leave(query);
    return new Query(query);
  }

  // ---- pieces that several statements share

  /// A name, perhaps with schema and database.
  SqlIdentifier name() throws ParseException {
    SqlIdentifier name = in.CompoundIdentifier();
    if (name.isStar()) {
      throw in.syntaxError(in.peek(0));
    }
    return name;
  }

  /// A table's name with the ONLY before it, or the star behind it that means nothing.
  SqlIdentifier relation() throws ParseException {
    boolean only = in.accept(ONLY);
    boolean enclosed = only && in.accept(LPAREN);
    SqlIdentifier name = name();
    if (enclosed) {
      in.expect(RPAREN);
    }
    in.accept(STAR);
    return Only.when(only, name);
  }

  /// The name of a routine, for which more key words are allowed than for that of a table.
  SqlIdentifier routineName() throws ParseException {
    in.allowFunctionName();
    SqlIdentifier name = name();
    if (in.at(LPAREN)) {
      in.requireFunctionName(name);
      in.checkWord(in.peek(0), name.names.size() > 1 || KeyWords.mayNameRoutine(in.peek(0)));
    }
    return name;
  }

  /// The text of the innermost statement up to the last token read.
  String textRead() {
    return in.textSince(start);
  }

  String word() throws ParseException {
    return in.SimpleIdentifier().getSimple();
  }

  List<SqlIdentifier> names() throws ParseException {
    List<SqlIdentifier> names = new ArrayList<>();
    do {
      names.add(name());
    } while (in.accept(COMMA));
    return names;
  }

  List<SqlIdentifier> columnList() throws ParseException {
    in.expect(LPAREN);
    List<SqlIdentifier> columns = new ArrayList<>();
    do {
      columns.add(in.SimpleIdentifier());
    } while (in.accept(COMMA));
    in.expect(RPAREN);
    return columns;
  }

  List<SqlIdentifier> optionalColumnList() throws ParseException {
    return in.at(LPAREN) ? columnList() : List.of();
  }

  /// @param place where it stands, for errors
  Statement.Expression expression(String place) throws ParseException {
    SqlToken first = in.peek(1);
    return withText(first, in.Expression(), place);
  }

  /// An expression that cannot contain AND, NOT, IN and the like.
  ///
  /// @param type of the column or the domain, which owns a COLLATE behind the expression
  Statement.Expression defaultValue(SqlType type) throws ParseException {
    SqlToken first = in.peek(1);
    // A name that only the catalog knows may be that of a domain over text.
    boolean collatable = type.isCollatable() || type.kind() == TypeKind.NAMED;
    Expr value = in.operators.read(Level.IS, collatable ? Place.DEFAULT_OF_TEXT : Place.DEFAULT);
    return withText(first, value, "DEFAULT expression");
  }

  /// Pairs an expression with its text. Sub-queries are rejected, because the server embeds such
  /// texts in internal statements that check no privileges.
  Statement.Expression withText(SqlToken first, Expr node, String place) {
    if (Trees.any(node, QueryExpr.class::isInstance)) {
      throw new SqlException(SqlState.FEATURE_NOT_SUPPORTED, "cannot use subquery in " + place);
    }
    return new Statement.Expression(in.textSince(first), node);
  }

  boolean ifExists() {
    return in.accept("if", "exists");
  }

  boolean ifNotExists() {
    if (in.accept("if", "not")) {
      in.expect("exists");
      return true;
    }
    return false;
  }

  boolean cascade() {
    if (in.accept("cascade")) {
      return true;
    }
    in.accept("restrict");
    return false;
  }

  String string() {
    return in.expect(SCONST).value;
  }

  long integer() {
    boolean negative = in.accept(MINUS);
    if (!negative) {
      in.accept(PLUS);
    }
    SqlToken token = in.expect(ICONST);
    try {
      return Long.parseLong((negative ? "-" : "") + token.value);
    } catch (NumberFormatException e) {
      throw new SqlException(
              SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
              "value \"" + token.value + "\" is out of range for type bigint")
          .withPosition(in.position(token));
    }
  }

  /// The value of an option that a statement may give only once.
  ///
  /// @param earlier null if the statement has not given the option yet
  static <T> T requireNoConflict(@Nullable T earlier, T value) {
    if (earlier != null) {
      throw conflictingOptions();
    }
    return value;
  }

  /// Like [#requireNoConflict], for the few clauses that PostgreSQL lets a statement repeat.
  static <T> T requireSame(@Nullable T earlier, T value) {
    return value.equals(earlier) ? value : requireNoConflict(earlier, value);
  }

  static SqlException conflictingOptions() {
    return new SqlException(SqlState.SYNTAX_ERROR, "conflicting or redundant options");
  }

  /// A value of an option: a word, a string or a number, as text.
  String optionValue() {
    if (in.at(MINUS)) {
      in.next();
      return "-" + in.next().value;
    }
    in.accept(PLUS);
    SqlToken token = in.next();
    if (token.kind == EOF || token.kind == RPAREN || token.kind == COMMA) {
      throw in.syntaxError(token);
    }
    return token.value;
  }
}
