package io.massifdb.expression.eval;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Rows;
import io.massifdb.expression.vector.Vector;
import java.util.Arrays;

/// Evaluates [Expression.Let]. The body sees the batch with the bound values appended as columns,
/// in reverse order.
final class LetNode extends CompiledExpression {
  private final CompiledExpression[] values;
  private final CompiledExpression body;

  LetNode(CompiledExpression[] values, CompiledExpression body) {
    super(body.type());
    this.values = values;
    this.body = body;
  }

  static CompiledExpression bound(Expression.Bound bound) {
    return new CompiledExpression(bound.type()) {
      @Override
      Vector evaluate(Rows rows, EvaluationContext context) {
        Vector[] columns = rows.batch().columns();
        return columns[columns.length - 1 - bound.index()];
      }
    };
  }

  @Override
  Vector evaluate(Rows rows, EvaluationContext context) {
    Vector[] given = rows.batch().columns();
    Vector[] columns = Arrays.copyOf(given, given.length + values.length);
    for (int i = 0; i < values.length; i++) {
      columns[columns.length - 1 - i] = values[i].evaluate(rows, context);
    }
    return body.evaluate(
        new Batch(rows.batch().rowCount(), columns, rows.selection(), rows.count()), context);
  }
}
