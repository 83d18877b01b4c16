package io.massifdb.planner.peek;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.eval.Evaluator;
import io.massifdb.expression.tree.DomainConditions;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Constant;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.planner.plan.ExpressionTree;
import java.util.IdentityHashMap;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Computes expressions over the parameters and the session of one run, before that run starts.
/// Confined to one thread.
public final class RunValues {
  /// Knows constants only, as a generic plan does.
  public static final RunValues NONE = new RunValues(null);

  /// These functions need the session, but are cheap and have no effect.
  private static final Set<String> SESSION_READERS =
      Set.of(
          "current_setting",
          "current_user",
          "current_role",
          "session_user",
          "user",
          "now",
          "current_timestamp",
          "transaction_timestamp",
          "statement_timestamp",
          "current_date",
          "localtimestamp");

  private final @Nullable EvaluationContext context;
  private final IdentityHashMap<Expression, Optional<Constant>> computed = new IdentityHashMap<>(4);

  private RunValues(@Nullable EvaluationContext context) {
    this.context = context;
  }

  public static RunValues of(EvaluationContext context) {
    return new RunValues(context);
  }

  /// Whether the expression has one value in a run, which can be computed early without any effect.
  /// No routine is ever called early.
  static boolean isComputable(Expression expression) {
    return !ExpressionTree.hasColumns(expression)
        && !ExpressionTree.any(expression, RunValues::isObstacle);
  }

  private static boolean isObstacle(Expression node) {
    return switch (node) {
      case Expression.Correlation _ -> true;
      case Expression.Let let -> Each.any(let.values(), ExpressionTree::hasColumns);
      case Expression.Call call -> !isHarmless(call.function());
      case Expression.Quantified quantified -> !isHarmless(quantified.operator());
      case Expression.Cast cast ->
          DomainConditions.any(cast.type(), it -> ExpressionTree.any(it, RunValues::isObstacle))
              || readsCatalog(cast.type())
              || readsCatalog(cast.operand().type());
      default -> false;
    };
  }

  private static boolean readsCatalog(SqlType type) {
    return (type.isArray() ? type.elementType() : type).kind().isRegistered();
  }

  private static boolean isHarmless(Function function) {
    return function.kind() == Function.Kind.SCALAR
        && !function.isVolatile()
        && !(function.origin() instanceof Function.Origin.Routine)
        && (!function.isGatewayOnly() || SESSION_READERS.contains(function.name()));
  }

  /// The value of a constant or of an expression that [#isComputable]. Null if it is not known.
  @Nullable Constant of(Expression expression) {
    if (expression instanceof Constant constant) {
      return constant;
    }
    EvaluationContext run = context;
    return run == null
        ? null
        : computed.computeIfAbsent(expression, it -> compute(it, run)).orElse(null);
  }

  private static Optional<Constant> compute(Expression expression, EvaluationContext run) {
    try {
      Object value =
          expression instanceof Expression.Parameter parameter
              ? run.parameter(parameter.index())
              : Evaluator.evaluateConstant(expression, run);
      return Optional.of(new Constant(value, expression.type()));
    } catch (SqlException _) {
      // The statement raises the error itself if a row needs the value. A cancel must not wait.
      Work.checkpoint();
      return Optional.empty();
    }
  }
}
