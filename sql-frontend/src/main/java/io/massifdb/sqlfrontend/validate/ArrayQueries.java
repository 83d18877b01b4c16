package io.massifdb.sqlfrontend.validate;

import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.parser.SqlParserPos;

/// Calcite takes the query of `ARRAY(…)` for a SELECT. WITH moves out of it, `(WITH … SELECT
/// ARRAY(…))`, so that the order of its body stays; any other query moves into a FROM.
final class ArrayQueries {
  private ArrayQueries() {}

  static boolean applies(SqlCall call) {
    return call.getKind() == SqlKind.ARRAY_QUERY_CONSTRUCTOR
        && !call.operand(0).isA(Set.of(SqlKind.SELECT, SqlKind.ORDER_BY, SqlKind.EXPLICIT_TABLE));
  }

  static SqlNode overSelect(SqlCall array) {
    SqlParserPos pos = array.getParserPosition();
    if (array.operand(0) instanceof SqlWith with) {
      SqlNode item = QueryTrees.named(array.getOperator().createCall(pos, with.body), "array");
      return QueryTrees.with(with.withList, QueryTrees.select(List.of(item), null, null));
    }
    SqlNode from = QueryTrees.named(array.operand(0), "?elements?");
    return array
        .getOperator()
        .createCall(pos, QueryTrees.select(List.of(SqlIdentifier.star(pos)), from, null));
  }
}
