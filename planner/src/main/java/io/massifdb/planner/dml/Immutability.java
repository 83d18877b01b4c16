package io.massifdb.planner.dml;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.datatype.search.SearchFunctions;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.RoutineFunctions;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.plan.ExpressionTree;

/// What is stored with a row must not depend on who wrote it: an index over `at::date` would hold
/// the day of each writer's time zone, and readers in another would miss rows. Which function a
/// name means shows only with the types, so this is asked of the planned expression.
final class Immutability {
  private Immutability() {}

  /// @param column generated, or the hidden one of an index
  /// @throws SqlException 42P17
  static void require(Expression value, ColumnDescriptor column) {
    if (ExpressionTree.any(value, node -> readsSession(node) && ExpressionTree.hasColumns(node))
        || ExpressionTree.any(value, Immutability::isMutableRoutine)) {
      throw new SqlException(
          SqlState.INVALID_OBJECT_DEFINITION,
          column.hidden()
              ? "functions in index expression must be marked IMMUTABLE"
              : "generation expression is not immutable");
    }
  }

  private static boolean isMutableRoutine(Expression node) {
    return node instanceof Expression.Call call
        && RoutineFunctions.idOf(call.function()) != 0
        && (call.function().isVolatile() || call.function().isStable());
  }

  private static boolean readsSession(Expression node) {
    return switch (node) {
      case Expression.Call call when SearchFunctions.readsSession(call.function()) -> true;
      case Expression.Call call ->
          call.function().isStable()
              && (isTime(call.type())
                  || call.arguments().stream().anyMatch(it -> isTime(it.type())));
      case Expression.Cast cast ->
          !ExpressionTree.isSessionFree(cast.operand().type(), cast.type())
              && (isTime(cast.operand().type()) || isTime(cast.type()));
      default -> false;
    };
  }

  /// Dates, times and intervals.
  private static boolean isTime(SqlType type) {
    return type.kind().category() == 'D' || type.kind().category() == 'T';
  }
}
