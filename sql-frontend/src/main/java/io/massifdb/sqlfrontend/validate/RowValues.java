package io.massifdb.sqlfrontend.validate;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;

/// What is computed of one row alone, as defaults and constraints are.
public final class RowValues {
  private RowValues() {}

  /// @throws SqlException at an aggregate, a window function or a set
  public static void require(SqlNode value, String place) {

    if (QueryTrees.hasOutsideQueries(value, call -> call.getKind() == SqlKind.OVER)) {
      throw new SqlException(new SqlState("42P20"), "window functions are not allowed in " + place);
    }
    if (QueryTrees.hasOutsideQueries(value, SetCalls::isAggregate)) {
      throw new SqlException(
          SqlState.GROUPING_ERROR, "aggregate functions are not allowed in " + place);
    }
    SetCalls.refuse(value, place);
  }
}
