package io.massifdb.sqlfrontend.validate;

import java.util.List;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;

/// FETCH FIRST n ROWS WITH TIES as a query that keeps the rows whose rank is not above n.
final class TiesRewrite {
  private static final SqlParserPos POS = SqlParserPos.ZERO;

  private TiesRewrite() {}

  static SqlNode rewrite(SqlOrderBy order, SqlNode count) {

    SqlNode last =
        order.offset == null
            ? count
            : SqlStdOperatorTable.PLUS.createCall(POS, count, order.offset);
    NumberedRows chosen =
        new NumberedRows(
            List.of(),
            SqlStdOperatorTable.RANK,
            number -> SqlStdOperatorTable.LESS_THAN_OR_EQUAL.createCall(POS, number, last));
    return chosen.rewrite((SqlSelect) order.query, order, null);
  }
}
