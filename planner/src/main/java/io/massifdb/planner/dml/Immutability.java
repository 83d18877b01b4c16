package io.massifdb.planner.dml;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.datatype.search.SearchFunctions;
import io.massifdb.expression.function.sqljson.Dependence;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.RoutineFunctions;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.plan.ExpressionTree;

/// Checks that a value stored with a row does not depend on the session that wrote it. An index
/// over `at::date` would hold the day in each writer's time zone, and readers in another zone would
/// miss rows. The check uses the planned expression, because only the types determine which
/// function a name means.
final class Immutability {
  private Immutability() {}

  /// @param column a generated column, or the hidden column of an index
  /// @throws SqlException 42P17
  static void require(Expression value, ColumnDescriptor column) {
    if (ExpressionTree.any(value, node -> readsSession(node) && ExpressionTree.hasColumns(node))
        || ExpressionTree.any(value, Immutability::isDeclaredMutable)) {
      throw new SqlException(
          SqlState.INVALID_OBJECT_DEFINITION,
          column.hidden()
              ? "functions in index expression must be marked IMMUTABLE"
              : "generation expression is not immutable");
    }
  }

  private static boolean isDeclaredMutable(Expression node) {
    return node instanceof Expression.Call call
        && (RoutineFunctions.idOf(call.function()) != 0
            || (call.function().isNewerThan15() && !FunctionLibrary.isInternal(call.function()))
            || Dependence.MUTABLE.marks(call.function()))
        && (call.function().isVolatile() || call.function().isStable());
  }

  private static boolean readsSession(Expression node) {
    return switch (node) {
      case Expression.Call call when Dependence.SESSION.marks(call.function()) -> false;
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

  private static boolean isTime(SqlType type) {
    return type.kind().category() == 'D' || type.kind().category() == 'T';
  }
}
