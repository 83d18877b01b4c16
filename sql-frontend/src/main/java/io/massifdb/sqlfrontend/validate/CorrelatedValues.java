package io.massifdb.sqlfrontend.validate;

import io.massifdb.sqlfrontend.parser.Chains;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/// VALUES with sub-queries and columns of an outer query, as UNION ALL of its rows. Calcite
/// converts all rows in one scope, where the sub-query of one takes the outer row away from the
/// next.
final class CorrelatedValues {
  private CorrelatedValues() {}

  static boolean applies(SqlCall call) {
    return call.getKind() == SqlKind.VALUES
        && call.operandCount() > 1
        && call.getOperandList().stream().anyMatch(QueryTrees::hasQuery)
        && call.getOperandList().stream().anyMatch(CorrelatedValues::namesColumn);
  }

  private static boolean namesColumn(SqlNode row) {
    return QueryTrees.hasOutsideQueries(
        row,
        call ->
            !call.isA(SqlKind.QUERY)
                && call.getOperandList().stream().anyMatch(SqlIdentifier.class::isInstance));
  }

  static SqlNode asUnion(SqlCall values) {
    return Chains.of(
        SqlStdOperatorTable.UNION_ALL,
        values.getOperandList().stream().map(CorrelatedValues::asSelect).toList(),
        values.getParserPosition());
  }

  private static SqlNode asSelect(SqlNode row) {
    List<SqlNode> items = new ArrayList<>();
    for (SqlNode value : ((SqlCall) row).getOperandList()) {
      items.add(QueryTrees.named(value, "column" + (items.size() + 1)));
    }
    return QueryTrees.select(items, null, null);
  }
}
