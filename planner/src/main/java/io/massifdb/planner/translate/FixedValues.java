package io.massifdb.planner.translate;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.planner.algebra.EqualValues;
import io.massifdb.planner.plan.ExpressionTree;
import java.util.List;

/// Finds out whether all rows that pass some conditions agree in a key, so that they form one group
/// or one partition of a window.
final class FixedValues {
  private FixedValues() {}

  static boolean isFixed(Expression key, List<Expression> conditions) {
    return Each.any(
        conditions,
        condition ->
            condition instanceof Expression.Call call
                && call.function().name().equals("=")
                && Each.any(
                    List.of(call.arguments(), call.arguments().reversed()),
                    sides ->
                        sides.getFirst().equals(key)
                            && !ExpressionTree.hasColumns(sides.getLast())
                            && !ExpressionTree.isVolatile(sides.getLast())
                            && EqualValues.shareEquality(key.type(), sides.getLast().type())));
  }
}
