package io.massifdb.sqlengine.statement.explain;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.List;

/// Extracts the statement that follows the keywords and options of EXPLAIN.
public final class ExplainText {
  private ExplainText() {}

  /// The statement whose plan is shown. That of DECLARE and of CREATE TABLE AS is their query's.
  public static ParsedStatement explained(Utility.Explain explain, ParsedStatement parsed) {
    return switch (explain.statement()) {
      case Utility.DeclareCursor it -> within(parsed, it.query(), it.querySql());
      case Ddl.CreateTableAs _ when explain.analyze() ->
          throw new SqlException(
                  SqlState.FEATURE_NOT_SUPPORTED,
                  "EXPLAIN ANALYZE of a statement that creates a table is not supported")
              .withHint("Leave out ANALYZE, or explain the query alone.");
      case Ddl.CreateTableAs it -> within(parsed, it.query(), it.querySql());
      case Statement it -> within(parsed, it, withoutExplain(parsed.sql()));
    };
  }

  private static ParsedStatement within(ParsedStatement parsed, Statement statement, String sql) {
    return new ParsedStatement(statement, sql, parsed.offset(), parsed.parameterCount(), List.of());
  }

  /// Returns the longest tail of the text that starts at a word or parenthesis and parses as a
  /// statement.
  private static String withoutExplain(String sql) {
    for (int i = "explain".length(); i < sql.length(); i++) {
      boolean wordStarts =
          Character.isLetter(sql.charAt(i)) && !Character.isLetterOrDigit(sql.charAt(i - 1));
      boolean parenthesis = sql.charAt(i) == '(';
      if ((wordStarts || parenthesis) && isStatement(sql.substring(i))) {
        return sql.substring(i);
      }
    }
    return sql;
  }

  private static boolean isStatement(String text) {
    try {
      return SqlParser.parseOne(text).statement() instanceof Statement.Planned;
    } catch (SqlException _) {
      // The error may be a cancellation, which must end the search instead of failing every tail.
      Work.checkpoint();
      return false;
    }
  }
}
