package io.massifdb.sqlengine.statement.explain;

import io.massifdb.expression.SqlException;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.Statement;

/// Extracts the statement that follows the keywords and options of EXPLAIN.
public final class ExplainText {
  private ExplainText() {}

  /// Returns the longest tail of the text that starts at a word or parenthesis and parses as a
  /// statement.
  public static String withoutExplain(String sql) {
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
