package io.massifdb.planner.plan;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.range.RangeType;
import io.massifdb.expression.datatype.search.SearchFunctions;
import io.massifdb.expression.function.sqljson.Dependence;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;

/// Finds the parts of a stored expression that depend on the session's time zone, styles or text
/// search configuration.
public final class SessionReads {
  private SessionReads() {}

  /// Whether such a part reads a column, as `at::date` does.
  public static boolean ofColumns(Expression value) {
    return ExpressionTree.any(value, node -> readsSession(node) && ExpressionTree.hasColumns(node));
  }

  /// Whether such a part reads only constants, as the conversion in `at > DATE '2026-01-01'` does,
  /// or the times within a column of arrays, ranges or rows, as `period::text` does.
  public static boolean ofConstantsOrParts(Expression value) {
    return ExpressionTree.any(
        value,
        node ->
            ExpressionTree.hasColumns(node)
                ? convertsParts(node)
                : readsSession(node) && !isLiteral(node));
  }

  private static boolean convertsParts(Expression node) {
    return switch (node) {
      case Expression.Call call ->
          call.function().isStable()
              && !Dependence.SESSION.marks(call.function())
              && Each.any(call.arguments(), it -> holdsTime(it.type()));
      case Expression.Cast cast -> convertsTime(cast.operand().type(), cast.type());
      default -> false;
    };
  }

  private static boolean convertsTime(SqlType from, SqlType to) {
    if (from.isArray() && to.isArray()) {
      return convertsTime(from.elementType(), to.elementType());
    }
    if (from.kind().isText() || to.kind().isText()) {
      return holdsTime(from) || holdsTime(to);
    }
    return (isTime(from) || isTime(to)) && !ExpressionTree.isSessionFree(from, to);
  }

  private static boolean holdsTime(SqlType type) {
    RangeType range = RangeType.of(type);
    RowType row = type.row();
    return isTime(type)
        || (type.isArray() && holdsTime(type.elementType()))
        || (range != null && holdsTime(range.subtype()))
        || (row != null && Each.any(row.types(), SessionReads::holdsTime));
  }

  /// A definition stores its literals in a form that all sessions read alike.
  private static boolean isLiteral(Expression node) {
    return node instanceof Expression.Cast cast
        && cast.operand() instanceof Expression.Constant(String _, _);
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
