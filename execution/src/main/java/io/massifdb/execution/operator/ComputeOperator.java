package io.massifdb.execution.operator;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.hashtable.KeyFilter;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.PhysicalPlan.Compute;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Applies a filter and projections.
public final class ComputeOperator implements OnDemandOperator {
  private final Compute plan;
  private final Operator input;
  private final EvaluationContext context;
  private final @Nullable RowFilter filter;
  private final @Nullable Expressions projections;

  /// The rest of a batch whose projected rows are too wide to be returned at once.
  private @Nullable WideRows unfinished;

  public ComputeOperator(Compute plan, Operator input, EvaluationContext context) {
    this(plan, input, context, PlanParts.NONE);
  }

  public ComputeOperator(Compute plan, Operator input, EvaluationContext context, PlanParts parts) {
    this.plan = plan;
    this.input = input;
    this.context = context;
    this.filter = RowFilter.of(plan.filter(), parts);
    this.projections =
        plan.projections() == null ? null : new Expressions(plan.projections(), parts);
  }

  @Override
  public void restrict(int column, KeyFilter keys) {
    List<Expression> shown = plan.projections();
    if (shown == null) {
      input.restrict(column, keys);
    } else if (shown.get(column) instanceof Expression.Column source) {
      input.restrict(source.index(), keys);
    }
  }

  @Override
  public void open() {
    unfinished = null;
    input.open();
  }

  @Override
  public @Nullable Batch next(int wanted) {
    if (unfinished != null) {
      context.checkCancelled();
      return nextPart(unfinished);
    }
    for (Batch batch = input.next(wanted); batch != null; batch = input.next(wanted)) {
      context.checkCancelled();
      Batch passed = filter == null ? batch : filter.apply(batch, context);
      if (passed.size() > 0) {
        List<Expression> shown = plan.projections();
        return shown == null
            ? passed
            : nextPart(new WideRows(passed, () -> WideRows.mayWiden(shown), this::projected));
      }
    }
    return null;
  }

  private Batch nextPart(WideRows rows) {
    Batch part = rows.next();
    unfinished = rows.hasNext() ? rows : null;
    return part;
  }

  private Batch projected(Batch batch) {
    if (projections == null) {
      return batch;
    }
    return new Batch(
        batch.rowCount(), projections.evaluate(batch, context), batch.selection(), batch.size());
  }

  @Override
  public void close() {
    unfinished = null;
    input.close();
  }
}
