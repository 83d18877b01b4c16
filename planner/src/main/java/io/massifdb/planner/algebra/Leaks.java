package io.massifdb.planner.algebra;

import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.planner.plan.ExpressionTree;
import java.util.Set;
import java.util.function.IntPredicate;

/// Decides whether evaluating a condition could reveal something about a row that is dropped
/// afterwards, by an error, a notice or any other effect. Only conditions known not to leak may be
/// pushed below a [SecurityBarrier].
public final class Leaks {
  private static final Set<String> HARMLESS =
      Set.of("=", "<>", "!=", "<", "<=", ">", ">=", "starts_with");

  private Leaks() {}

  /// @param hidden the columns of rows that have not passed their barrier
  public static boolean mayLeak(Expression condition, IntPredicate hidden) {
    return ExpressionTree.isVolatile(condition) || mayFail(condition, hidden);
  }

  private static boolean mayFail(Expression node, IntPredicate hidden) {
    if (!ExpressionTree.any(
        node, it -> it instanceof Expression.Column column && hidden.test(column.index()))) {
      return false;
    }
    return !isHarmless(node) || Each.any(node.children(), child -> mayFail(child, hidden));
  }

  private static boolean isHarmless(Expression node) {
    return switch (node) {
      case Expression.Column _, Expression.Not _, Expression.IsNull _, Expression.BooleanTest _ ->
          true;
      // A later operand is reached only for some values of an earlier one, so it must not fail
      // either.
      case Expression.And _, Expression.Or _ -> Each.all(node.children(), Leaks::isTotal);
      case Expression.In _, Expression.IsDistinct _ -> hasPlainOperands(node);
      case Expression.Call call -> isHarmless(call.function()) && hasPlainOperands(node);
      case Expression.Quantified it -> isHarmless(it.operator()) && isPlain(it.operand().type());
      case Expression.Cast cast -> widens(cast.operand().type(), cast.type());
      default -> false;
    };
  }

  private static boolean isTotal(Expression node) {
    return node.children().isEmpty()
        || (isHarmless(node) && Each.all(node.children(), Leaks::isTotal));
  }

  private static boolean isHarmless(Function function) {
    return HARMLESS.contains(function.name()) && !function.isGatewayOnly() && !function.isStable();
  }

  private static boolean hasPlainOperands(Expression node) {
    return Each.all(node.children(), it -> isPlain(it.type()));
  }

  /// The comparison of records and arrays can fail at a later part.
  private static boolean isPlain(SqlType type) {
    return type.kind() != TypeKind.RECORD && type.kind() != TypeKind.ARRAY;
  }

  private static boolean widens(SqlType from, SqlType to) {
    return to.domain() == null
        && to.precision() < 0
        && isPlain(to)
        && switch (to.kind()) {
          case INT4 -> from.kind() == TypeKind.INT2 || from.sameKind(to);
          case INT8, NUMERIC -> from.kind().isInteger() || from.sameKind(to);
          case FLOAT8 ->
              from.kind().isInteger() || from.kind() == TypeKind.FLOAT4 || from.sameKind(to);
          case TEXT, VARCHAR -> from.kind().isText();
          default -> from.sameKind(to);
        };
  }
}
