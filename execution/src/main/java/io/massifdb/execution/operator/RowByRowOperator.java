package io.massifdb.execution.operator;

import io.massifdb.expression.Expression;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.eval.EvaluationContext;
import io.massifdb.expression.function.RoutineFunctions;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.PhysicalPlan.Compute;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A [ComputeOperator] whose expressions call volatile routines. Their effects must come in
/// PostgreSQL's order: all calls for one row before any for the next, and none for rows that nobody
/// wants.
public final class RowByRowOperator implements Operator {
  private final SingleRows input;
  private final ComputeOperator compute;
  private final BatchBuilder rows;

  public RowByRowOperator(Compute plan, Operator input, EvaluationContext context) {
    this.input = new SingleRows(input, plan.input().types());
    this.compute = new ComputeOperator(plan, this.input, context);
    this.rows = new BatchBuilder(plan.types());
  }

  public static boolean isNeededFor(Compute plan) {
    return (plan.filter() != null && hasEffects(plan.filter()))
        || (plan.projections() != null
            && Each.any(plan.projections(), RowByRowOperator::hasEffects));
  }

  private static boolean hasEffects(Expression expression) {
    return !(expression instanceof Expression.Column)
        && ExpressionTree.any(
            expression,
            node ->
                node instanceof Expression.Call call
                    && call.function().isVolatile()
                    && RoutineFunctions.idOf(call.function()) != 0);
  }

  @Override
  public void open() {
    compute.open();
  }

  @Override
  public @Nullable Batch next() {
    return next(ALL);
  }

  @Override
  public @Nullable Batch next(int wanted) {
    // It does not read on while it has rows: they may be all that the caller needs.
    while (rows.size() == 0 || (rows.size() < wanted && input.hasMoreAtHand())) {
      Batch row = compute.next(wanted - rows.size());
      if (row == null) {
        break;
      }
      rows.append(row.columns(), row.row(0));
    }
    return rows.takeIfAny();
  }

  @Override
  public void close() {
    compute.close();
  }

  /// Cuts batches into rows.
  private static final class SingleRows implements Operator {
    private final Operator input;
    private final BatchBuilder row;
    private @Nullable Batch batch;
    private int next;
    private boolean ended;

    SingleRows(Operator input, List<SqlType> types) {
      this.row = new BatchBuilder(types);
      this.input = input;
    }

    boolean hasMoreAtHand() {
      return batch != null && next < batch.size();
    }

    @Override
    public void open() {
      batch = null;
      ended = false;
      input.open();
    }

    @Override
    public @Nullable Batch next() {
      return next(ALL);
    }

    @Override
    public @Nullable Batch next(int wanted) {
      if (!ended && !hasMoreAtHand()) {
        batch = input.next(wanted);
        ended = batch == null;
        next = 0;
      }
      if (batch == null) {
        return null;
      }
      // A batch of its own, since vectors of results are as long as those of the input.
      row.append(batch.columns(), batch.row(next++));
      return row.take();
    }

    @Override
    public void close() {
      input.close();
    }
  }
}
