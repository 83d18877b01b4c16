package io.massifdb.sqlfrontend.validate;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.parser.SyntaxNodes;
import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;

/// `(a, b) IS [NOT] DISTINCT FROM (x, y)`, field by field.
final class RowDistinction {
  private RowDistinction() {}

  static boolean applies(SqlCall call) {
    return (call.getKind() == SqlKind.IS_DISTINCT_FROM
            || call.getKind() == SqlKind.IS_NOT_DISTINCT_FROM)
        && call.getOperandList().stream()
            .allMatch(side -> side.getKind() == SqlKind.ROW || SyntaxNodes.isWholeRow(side));
  }

  static SqlNode ofEachField(SqlCall test) {
    SqlCall left = test.operand(0);
    SqlCall right = test.operand(1);
    if (left.operandCount() != right.operandCount()) {
      throw Errors.at(
          new SqlException(SqlState.SYNTAX_ERROR, "unequal number of entries in row expressions"),
          test);
    }
    SqlParserPos pos = test.getParserPosition();
    boolean same = test.getKind() == SqlKind.IS_NOT_DISTINCT_FROM;
    SqlOperator connective = same ? SqlStdOperatorTable.AND : SqlStdOperatorTable.OR;
    SqlNode all = SqlLiteral.createBoolean(same, pos);
    for (int i = 0; i < left.operandCount(); i++) {
      SqlNode field =
          test.getOperator().createCall(pos, List.of(left.operand(i), right.operand(i)));
      all = i == 0 ? field : connective.createCall(pos, all, field);
    }
    return all;
  }
}
