package io.massifdb.execution.operator;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.eval.Evaluator;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.RoutineFunctions;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.Pruning;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The constants and parameters by which partitions can be pruned before a statement runs.
public final class KnownValues {
  private static final Set<String> SESSION_READERS =
      Set.of("current_setting", "current_user", "session_user");

  private KnownValues() {}

  public static Pruning.Values of(EvaluationContext context) {
    return value -> value(value, context, Set.of());
  }

  /// Also knows settings and the role, by which policies name a tenant. A statement rarely changes
  /// them while it runs, but the caller must allow for that.
  public static Pruning.Values expected(EvaluationContext context) {
    return value -> value(value, context, SESSION_READERS);
  }

  /// @param allowed the built-in functions that may be called although they need the session
  private static Expression.@Nullable Constant value(
      Expression value, EvaluationContext context, Set<String> allowed) {
    if (ExpressionTree.any(
        value,
        it ->
            it instanceof Expression.Correlation
                || (it instanceof Expression.Call call
                    && (call.function().isStable() || call.function().isGatewayOnly())
                    && !(allowed.contains(call.function().name())
                        && RoutineFunctions.idOf(call.function()) == 0)))) {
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
