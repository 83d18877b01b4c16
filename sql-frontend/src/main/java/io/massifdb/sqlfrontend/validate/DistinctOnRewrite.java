package io.massifdb.sqlfrontend.validate;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.tree.DistinctOn;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/// DISTINCT ON as a query that keeps the first row of each key in the order of ORDER BY.
final class DistinctOnRewrite {
  private static final SqlParserPos POS = SqlParserPos.ZERO;

  private DistinctOnRewrite() {}

  /// @param order the ORDER BY around it with its limits, null if there is none
  static SqlNode rewrite(SqlSelect distinct, @Nullable SqlOrderBy order) {
    if (order != null) {
      requireKeysFirst(distinct, order.orderList);
    }
    NumberedRows first =
        new NumberedRows(
            DistinctOn.keys(distinct),
            SqlStdOperatorTable.ROW_NUMBER,
            number ->
                SqlStdOperatorTable.EQUALS.createCall(
                    POS, number, SqlLiteral.createExactNumeric("1", POS)));
    return first.rewrite(distinct, order, order == null ? null : order.fetch);
  }

  /// No other expression may come before a key in the order, or in place of it.
  private static void requireKeysFirst(SqlSelect distinct, SqlNodeList order) {
    List<SqlNode> items = distinct.getSelectList();
    List<SqlNode> keys =
        DistinctOn.keys(distinct).stream().map(key -> NumberedRows.resolve(key, items)).toList();
    List<SqlNode> open = new ArrayList<>(keys);
    for (int i = 0; i < order.size() && !open.isEmpty(); i++) {
      SqlNode sorted = NumberedRows.resolve(NumberedRows.bare(order.get(i)), items);
      if (keys.stream().noneMatch(key -> mayBeSame(key, sorted))) {
        throw Errors.at(
            new SqlException(
                SqlState.INVALID_COLUMN_REFERENCE,
                "SELECT DISTINCT ON expressions must match initial ORDER BY expressions"),
            open.getFirst());
      }
      open.removeIf(key -> mayBeSame(key, sorted));
    }
  }

  /// Names are not resolved yet: `t.a` may be `a`, also within a call.
  private static boolean mayBeSame(SqlNode key, SqlNode sorted) {
    return !(key instanceof SqlIdentifier first && sorted instanceof SqlIdentifier second)
        || first.names.getLast().equals(second.names.getLast());
  }
}
