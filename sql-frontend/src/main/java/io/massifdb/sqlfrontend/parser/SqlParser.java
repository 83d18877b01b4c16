package io.massifdb.sqlfrontend.parser;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.lexer.Lexer;
import io.massifdb.sqlfrontend.lexer.Redaction;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Trees;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Text to statements: the entry of this package. Thread-safe.
///
/// Errors are [SqlException] with PostgreSQL's text (`syntax error at or near "x"`) and the
/// character's position in the whole string.
public final class SqlParser {
  private static final Pattern NULL_AHEAD =
      Pattern.compile("(?i)\\s*null\\b(?!\\s*(::|[-+*/%^|]))");

  private SqlParser() {}

  /// Parses a string of statements separated by semicolons. Empty statements are left out, so that
  /// the answer to a blank string is an empty list.
  public static List<ParsedStatement> parse(String sql) {
    return parse(sql, _ -> {});
  }

  /// Parses what a client has just sent, and refuses the [key words][KeyWords] that PostgreSQL does
  /// not take for names. A text that the catalog holds must stay readable with them.
  public static List<ParsedStatement> parseNew(String sql) {
    return parse(sql, QueryParser::refuseMisplacedWord);
  }

  private static List<ParsedStatement> parse(String sql, Consumer<QueryParser> check) {
    try {
      List<ParsedStatement> statements = parse(sql, Set.of(), check);
      // Only the tree tells whether a statement that begins with SELECT or WITH writes.
      List<ParsedStatement> writers =
          Each.filter(statements, it -> it.asOf() != null && writes(it.statement()));
      return writers.isEmpty()
          ? statements
          : parse(sql, Set.copyOf(Each.map(writers, ParsedStatement::offset)), _ -> {});
    } catch (SqlException e) {
      throw Redaction.withoutSecrets(e, sql);
    } catch (StackOverflowError e) {
      throw Lexer.tooDeep();
    }
  }

  /// Rewrites `x = NULL` as `x IS NULL`, for a session with `transform_null_equals`. As with
  /// [io.massifdb.sqlfrontend.lexer.LegacyStrings], plans and stored definitions thus have one
  /// meaning for all sessions. A text that does not parse is left to report its error later.
  public static String withNullTests(String sql) {
    List<SqlToken> equalities = new ArrayList<>();
    try {
      var _ = parse(sql, Set.of(), parser -> equalities.addAll(parser.nullEqualities));
    } catch (SqlException | StackOverflowError _) {
      return sql;
    }
    StringBuilder result = new StringBuilder(sql);
    equalities.stream()
        .distinct()
        .sorted(Comparator.comparingInt((SqlToken it) -> it.start).reversed())
        .forEach(it -> {
          boolean beforeNull = NULL_AHEAD.matcher(sql).region(it.end, sql.length()).lookingAt();
          result.replace(it.start, it.end, beforeNull ? " IS " : " IS NOT DISTINCT FROM ");
        });
    return result.toString();
  }

  /// @param done gets the parser of each statement that was read
  private static List<ParsedStatement> parse(
      String sql, Set<Integer> writers, Consumer<QueryParser> done) {
    Lexer.Result lexed = Lexer.tokens(sql);
    List<ParsedStatement> statements = new ArrayList<>();
    TransactionClauses past = TransactionClauses.extract(sql, lexed.tokens(), writers);
    List<SqlToken> tokens = past.tokens();
    int from = 0;
    for (int i = 0; i <= tokens.size(); i++) {
      i = RoutineParser.pastBody(tokens, from, i);
      if (i == tokens.size() || tokens.get(i).kind == MassifGrammarConstants.SEMICOLON) {
        if (i > from) {
          AsOfClause asOf = past.clauses().get(from);
          statements.add(statement(sql, tokens, from, i, lexed.notices(), asOf, done));
        }
        from = i + 1;
      }
    }
    return statements;
  }

  private static boolean writes(Statement statement) {
    return statement instanceof Ddl || !Trees.targets(statement).isEmpty();
  }

  public static ParsedStatement parseOne(String sql) {
    return only(parse(sql));
  }

  /// As [#parseNew], for one statement.
  public static ParsedStatement parseOneNew(String sql) {
    return only(parseNew(sql));
  }

  private static ParsedStatement only(List<ParsedStatement> statements) {
    if (statements.size() != 1) {
      throw new SqlException(
          SqlState.SYNTAX_ERROR, "cannot insert multiple commands into a prepared statement");
    }
    return statements.getFirst();
  }

  /// Parses an expression by itself: a default or a check that the catalog keeps as text.
  public static Statement.Expression parseExpression(String sql) {
    try {
      List<SqlToken> tokens = Lexer.tokens(sql).tokens();
      StatementParser parser = new StatementParser(sql, tokens, 0, tokens.size(), false);
      return parser.wholeExpression();
    } catch (StackOverflowError e) {
      throw Lexer.tooDeep();
    }
  }

  private static ParsedStatement statement(
      String sql,
      List<SqlToken> tokens,
      int from,
      int to,
      List<String> notices,
      @Nullable AsOfClause past,
      Consumer<QueryParser> done) {
    StatementParser parser = new StatementParser(sql, tokens, from, to, past != null);
    Statement statement = parser.wholeStatement();
    done.accept(parser.in);
    int start = tokens.get(from).start;
    int end = tokens.get(to - 1).end;
    return new ParsedStatement(
        statement,
        sql.substring(start, past == null ? end : Math.max(end, past.end())),
        start,
        parser.parameterCount(),
        notices,
        past == null ? null : past.asOf(),
        parser.ignored.finish(statement));
  }
}
