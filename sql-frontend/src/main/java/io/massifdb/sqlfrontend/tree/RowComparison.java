package io.massifdb.sqlfrontend.tree;

import io.massifdb.sqlfrontend.parser.Predicates;
import io.massifdb.sqlfrontend.parser.SyntaxNodes;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;

/// `(a, b) = (SELECT x, y …)`, for which Calcite has no scalar sub-query, as `(SELECT (a, b) =
/// (q.x, q.y) FROM (SELECT x, y …) AS q)`: NULL without a row, 21000 with several.
public final class RowComparison {
  private static final String QUERY = "?row?";

  private RowComparison() {}

  public static SqlNode of(String symbol, SqlCall row, SqlNode query, SqlParserPos pos) {
    List<SqlNode> from = new ArrayList<>(List.of(query, new SqlIdentifier(QUERY, pos)));
    List<SqlNode> columns = new ArrayList<>();
    for (int i = 0; i < row.operandCount(); i++) {
      String name = "?column " + i + "?";
      from.add(new SqlIdentifier(name, pos));
      columns.add(new SqlIdentifier(List.of(QUERY, name), pos));
    }
    SqlNode found = SqlStdOperatorTable.ROW.createCall(pos, columns);
    return SyntaxNodes.select(
        List.of(Predicates.binary(symbol, row, found, pos)),
        SqlStdOperatorTable.AS.createCall(pos, from),
        null,
        pos);
  }
}
