package io.massifdb.expression.eval;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Rows;
import io.massifdb.expression.vector.Vector;
import org.jspecify.annotations.Nullable;

/// An expression without columns: computed once for a batch, not for each row of it.
final class OnceNode extends CompiledExpression {
  private final CompiledExpression expression;

  OnceNode(CompiledExpression expression) {
    super(expression.type());
    this.expression = expression;
  }

  /// Returns false if the expression reads columns or is volatile.
  static boolean isConstantPerBatch(Expression source) {
    return switch (source) {
      case Expression.Column _, Expression.Bound _ -> false;
      case Expression.Call call when call.function().isVolatile() -> false;
      default -> {
        for (Expression child : source.children()) {
          if (!isConstantPerBatch(child)) {
            yield false;
          }
        }
        yield true;
      }
    };
  }

  @Override
  @Nullable Object value(Rows rows, EvaluationContext context) {
    return expression.value(rows, context);
  }

  @Override
  Vector evaluate(Rows rows, EvaluationContext context) {
    int count = rows.batch().rowCount();
    if (count <= 1 || rows.count() == 0) {
      return expression.evaluate(rows, context);
    }
    Vector value = expression.evaluate(Rows.of(new Batch(1)), context);
    return Leaves.filled(type(), value.get(0), count);
  }
}
