package io.massifdb.execution.operator;

import io.massifdb.expression.Expression;
import io.massifdb.expression.eval.EvaluationContext;
import io.massifdb.expression.eval.Evaluator;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.PhysicalPlan.Values;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Rows of expressions.
public final class ValuesOperator implements Operator {

  private final EvaluationContext context;
  private final List<List<Expression>> rows;
  private final BatchBuilder builder;
  private final int batchRows;
  private int next;

  public ValuesOperator(Values plan, EvaluationContext context) {
    this(plan, Batch.CAPACITY, context);
  }

  public ValuesOperator(Values plan, int batchRows, EvaluationContext context) {
    this.batchRows = batchRows;
    this.context = context;
    this.rows = plan.rows();
    this.builder = new BatchBuilder(plan.types());
  }

  @Override
  public void open() {
    next = 0;
  }

  @Override
  public @Nullable Batch next() {
    while (next < rows.size() && builder.size() < batchRows) {
      List<Expression> row = rows.get(next++);
      @Nullable Object[] values = new @Nullable Object[row.size()];
      for (int i = 0; i < values.length; i++) {
        values[i] = value(row.get(i));
      }
      builder.appendDatums(values);
    }
    return builder.takeIfAny();
  }

  private @Nullable Object value(Expression cell) {
    return switch (cell) {
      case Expression.Constant constant -> constant.value();
      case Expression.Parameter parameter -> context.parameter(parameter.index());
      default -> Evaluator.evaluateConstant(cell, context);
    };
  }

  @Override
  public void close() {}
}
