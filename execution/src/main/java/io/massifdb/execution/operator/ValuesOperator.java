package io.massifdb.execution.operator;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.eval.CompiledExpression;
import io.massifdb.expression.eval.Evaluator;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.planner.plan.PhysicalPlan.Values;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Evaluates the rows of a VALUES list.
public final class ValuesOperator implements Operator {

  private static final PlanParts.Kind<Expression, CompiledExpression> CELL =
      new PlanParts.Kind<>(Evaluator::compile);

  private final EvaluationContext context;
  private final List<List<Expression>> rows;
  private final List<SqlType> types;
  private final PlanParts parts;
  private final int batchRows;
  private int next;

  public ValuesOperator(Values plan, EvaluationContext context) {
    this(plan, Batch.CAPACITY, context, PlanParts.NONE);
  }

  public ValuesOperator(Values plan, int batchRows, EvaluationContext context, PlanParts parts) {
    this.batchRows = batchRows;
    this.context = context;
    this.rows = plan.rows();
    this.types = plan.types();
    this.parts = rows.size() == 1 ? parts : PlanParts.NONE;
  }

  @Override
  public void open() {
    next = 0;
  }

  @Override
  public @Nullable Batch next() {
    int count = Math.min(rows.size() - next, batchRows);
    if (count == 0) {
      return null;
    }
    Vector[] columns = Batch.vectors(types, count);
    for (int i = 0; i < count; i++) {
      List<Expression> row = rows.get(next++);
      for (int c = 0; c < columns.length; c++) {
        columns[c].append(value(row.get(c)));
      }
      if ((i + 1) % WideRows.SLICE_ROWS == 0 && WideRows.fillPart(columns)) {
        return new Batch(i + 1, columns);
      }
    }
    return new Batch(count, columns);
  }

  private @Nullable Object value(Expression cell) {
    return switch (cell) {
      case Expression.Constant constant -> constant.value();
      case Expression.Parameter parameter -> context.parameter(parameter.index());
      default -> parts.get(CELL, cell).evaluate(new Batch(1), context).get(0);
    };
  }

  @Override
  public void close() {}
}
