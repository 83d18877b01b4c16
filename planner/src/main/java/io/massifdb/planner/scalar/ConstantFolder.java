package io.massifdb.planner.scalar;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.datatype.search.Configurations;
import io.massifdb.expression.eval.Evaluator;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.And;
import io.massifdb.expression.tree.Expression.Call;
import io.massifdb.expression.tree.Expression.CaseWhen;
import io.massifdb.expression.tree.Expression.Cast;
import io.massifdb.expression.tree.Expression.Constant;
import io.massifdb.expression.tree.Expression.Or;
import io.massifdb.expression.tree.Nodes;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.Footprint;
import io.massifdb.planner.plan.ExpressionTree;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Evaluates expressions that depend on no row, parameter or session, with the same kernels as at
/// run time. An expression that fails is left unchanged, so its error is raised only if a row needs
/// the value.
public final class ConstantFolder {
  private static final Pattern PLAIN_DATE = Pattern.compile("\\d{4}-\\d{2}-\\d{2}");
  private static final Pattern PLAIN_TIMESTAMP =
      Pattern.compile(PLAIN_DATE + "( \\d{2}:\\d{2}(:\\d{2}(\\.\\d{1,6})?)?)?");
  private static final Pattern PLAIN_INTERVAL = Pattern.compile("\\d+( [a-z]+)?");

  private static final long LARGE_BYTES = 64 << 10;

  private ConstantFolder() {}

  public static Expression fold(Expression expression) {
    return ExpressionTree.transform(expression, ConstantFolder::foldNode);
  }

  private static Expression foldNode(Expression node) {
    return switch (node) {
      case And and -> logic(and.operands(), true);
      case Or or -> logic(or.operands(), false);
      case CaseWhen _ -> node;
      case Expression.Let let ->
          ExpressionTree.areConstants(let.values()) ? fold(bound(let.body(), let.values())) : let;
      case Call call when isNullByArgument(call) -> new Constant(null, call.type());
      case Call call when call.function().isVolatile() || call.function().isStable() -> node;
      case Call call when call.function().isGatewayOnly() -> node;
      case Cast cast when ExpressionTree.checksNeedSession(cast.type()) -> node;
      case Cast cast
          when cast.operand() instanceof Constant(String name, _)
              && Configurations.oid(cast.type().kind(), name) != null ->
          evaluate(node);
      case Cast cast
          when !ExpressionTree.isSessionFree(cast.operand().type(), cast.type())
              && !isPlainTime(cast) ->
          node;
      case Call call -> DateBounds.simplified(evaluate(call));
      default -> evaluate(node);
    };
  }

  /// The body of a `Let` with its values put in. A `Let` within has its own.
  private static Expression bound(Expression body, List<Expression> values) {
    return switch (body) {
      case Expression.Bound bound -> values.get(bound.index());
      case Expression.Let _ -> body;
      default ->
          Nodes.withChildren(
              body, body.children().stream().map(child -> bound(child, values)).toList());
    };
  }

  /// The text of a date, time stamp or interval that every session reads alike.
  private static boolean isPlainTime(Cast cast) {
    if (!(cast.operand() instanceof Constant constant)
        || !(constant.value() instanceof String text)) {
      return false;
    }
    return switch (cast.type().kind()) {
      case DATE -> PLAIN_DATE.matcher(text).matches();
      case TIMESTAMP -> PLAIN_TIMESTAMP.matcher(text).matches();
      case INTERVAL -> PLAIN_INTERVAL.matcher(text).matches();
      default -> false;
    };
  }

  /// A strict function of a constant NULL is NULL whatever its other arguments, which are not even
  /// computed: so PostgreSQL folds `overflowing BETWEEN NULL AND NULL` before anything overflows.
  private static boolean isNullByArgument(Call call) {
    for (Expression argument : call.arguments()) {
      if (argument instanceof Constant constant && constant.value() == null) {
        return call.function().kind() == Function.Kind.SCALAR && call.function().isStrict();
      }
    }
    return false;
  }

  private static Expression evaluate(Expression node) {
    List<Expression> children = node.children();
    if (children.isEmpty() || !ExpressionTree.areConstants(children)) {
      return node;
    }
    try {
      Object value = Evaluator.evaluateConstant(node, new StepLimitedContext());
      return isInflated(value, children) ? node : new Constant(value, node.type());
    } catch (SqlException _) {
      return node;
    }
  }

  /// A context without a session, in which a computation that takes long fails.
  public static EvaluationContext stepLimitedContext() {
    return new StepLimitedContext();
  }

  /// Whether the value is far larger than its operands, as the result of `repeat` can be. The plan
  /// cache weighs a plan by its text, so it must not keep such a value. Arrays get more slack,
  /// being naturally larger than their text.
  private static boolean isInflated(@Nullable Object value, List<Expression> operands) {
    long bytes = Footprint.of(value);
    if (bytes <= LARGE_BYTES) {
      return false;
    }
    long given = 0;
    for (Expression operand : operands) {
      given += Footprint.of(((Constant) operand).value());
    }
    return bytes > given * (value instanceof ArrayValue ? 64 : 8);
  }

  /// @param neutral true for AND, false for OR; operands with this value are dropped, and one with
  ///   the opposite value decides the result
  private static Expression logic(List<Expression> operands, boolean neutral) {
    List<Expression> kept = new ArrayList<>();
    for (Expression operand : operands) {
      if (operand instanceof Constant constant && constant.value() instanceof Boolean truth) {
        if (truth != neutral) {
          return constant;
        }
      } else {
        kept.add(operand);
      }
    }
    return switch (kept.size()) {
      case 0 -> new Constant(neutral, SqlType.BOOLEAN);
      case 1 -> kept.getFirst();
      default -> neutral ? new And(kept) : new Or(kept);
    };
  }

  /// Fails a computation that checks for cancellation many times, such as a backtracking regular
  /// expression, and so leaves it to run time. Folding itself cannot be cancelled.
  private static final class StepLimitedContext implements EvaluationContext {
    private static final int CHECKS_MAX = 64;

    private int checks;

    @Override
    public void checkCancelled() {
      if (++checks > CHECKS_MAX) {
        throw new SqlException(SqlState.QUERY_CANCELED, "too slow to be computed in a plan");
      }
    }
  }
}
