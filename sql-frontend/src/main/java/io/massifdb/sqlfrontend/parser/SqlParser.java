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
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Text to statements: the entry of this package. Thread-safe.
///
/// Errors are [SqlException] with PostgreSQL's text (`syntax error at or near "x"`) and the
/// character's position in the whole string.
public final class SqlParser {
  private SqlParser() {}

  /// Parses a string of statements separated by semicolons. Empty statements are left out, so that
  /// the answer to a blank string is an empty list.
  public static List<ParsedStatement> parse(String sql) {
    try {
      List<ParsedStatement> statements = parse(sql, Set.of());
      // Only the tree tells whether a statement that begins with SELECT or WITH writes.
      List<ParsedStatement> writers =
          Each.filter(statements, it -> it.asOf() != null && writes(it.statement()));
      return writers.isEmpty()
          ? statements
          : parse(sql, Set.copyOf(Each.map(writers, ParsedStatement::offset)));
    } catch (SqlException e) {
      throw Redaction.withoutSecrets(e, sql);
    } catch (StackOverflowError e) {
      throw Lexer.tooDeep();
    }
  }

  private static List<ParsedStatement> parse(String sql, Set<Integer> writers) {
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
          statements.add(statement(sql, tokens, from, i, lexed.notices(), asOf));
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
    List<ParsedStatement> statements = parse(sql);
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
      @Nullable AsOfClause past) {
    StatementParser parser = new StatementParser(sql, tokens, from, to, past != null);
    Statement statement = parser.wholeStatement();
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
