package io.massifdb.execution.operator;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.eval.Evaluator;
import io.massifdb.expression.tree.Expression;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.Pruning;
import org.jspecify.annotations.Nullable;

/// The constants and parameters by which partitions can be pruned before a statement runs.
public final class KnownValues {
  private KnownValues() {}

  public static Pruning.Values of(EvaluationContext context) {
    return value -> value(value, context);
  }

  private static Expression.@Nullable Constant value(Expression value, EvaluationContext context) {
    if (ExpressionTree.any(
        value,
        it ->
            it instanceof Expression.Correlation
                || (it instanceof Expression.Call call
                    && (call.function().isStable() || call.function().isGatewayOnly())))) {
      return null;
    }
    try {
      return new Expression.Constant(Evaluator.evaluateConstant(value, context), value.type());
    } catch (SqlException _) {
      // The statement raises the error if it gets that far.
      return null;
    }
  }
}
