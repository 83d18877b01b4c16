package io.massifdb.planner.dml;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.function.sqljson.Dependence;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.RoutineFunctions;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.SessionReads;

/// Checks that a value stored with a row does not depend on the session that wrote it. An index
/// over `at::date` would hold the day in each writer's time zone, and readers in another zone would
/// miss rows. The check uses the planned expression, because only the types determine which
/// function a name means.
public final class Immutability {
  private Immutability() {}

  /// @param column a generated column, or the hidden column of an index
  /// @throws SqlException 42P17
  static void require(Expression value, ColumnDescriptor column) {
    if (SessionReads.ofColumns(value)
        || ExpressionTree.any(value, Immutability::isDeclaredMutable)) {
      throw mutable(column);
    }
  }

  /// Refuses what [#require] tolerates for the sake of the tables of earlier releases.
  ///
  /// @throws SqlException 42P17
  public static void requireSessionFree(Expression value, ColumnDescriptor column) {
    if (SessionReads.ofConstantsOrParts(value)) {
      throw mutable(column);
    }
  }

  private static SqlException mutable(ColumnDescriptor column) {
    return new SqlException(
        SqlState.INVALID_OBJECT_DEFINITION,
        column.hidden()
            ? "functions in index expression must be marked IMMUTABLE"
            : "generation expression is not immutable");
  }

  private static boolean isDeclaredMutable(Expression node) {
    return node instanceof Expression.Call call
        && (RoutineFunctions.idOf(call.function()) != 0
            || (call.function().isNewerThan15() && !FunctionLibrary.isInternal(call.function()))
            || Dependence.MUTABLE.marks(call.function()))
        && (call.function().isVolatile() || call.function().isStable());
  }
}
