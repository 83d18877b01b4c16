package io.massifdb.execution.write;

import io.massifdb.execution.ExecutionContext;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.spill.RowSpool;
import io.massifdb.execution.usage.TableUsage.Change;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.PhysicalPlan.Delete;
import org.jspecify.annotations.Nullable;

/// DELETE. A row that the input names several times (DELETE ... USING) is removed once.
public final class DeleteOperator extends WritingOperator {
  private final RowWriter writer;
  private final ReferenceWatch references;
  private final TargetRows targets;

  public DeleteOperator(Delete plan, Operator input, TargetRows targets, ExecutionContext context) {
    super(plan.table(), input, plan.input().types(), plan.returning(), context);
    this.targets = targets;
    this.writer = new RowWriter(table, context.data(), context.evaluation());
    this.references = new ReferenceWatch(table, java.util.List.of(), plan.referenced(), context);
  }

  @Override
  void write(RowSpool rows) {
    targets.forEach(rows, this::delete);
  }

  private void delete(Batch batch) {
    RowWrites old = new RowWrites(batch);
    for (int i = 0; i < batch.size(); i++) {
      @Nullable Object[] row = old.row(i, 0, table.columns().size());
      writer.delete(row);
      references.removed(row, null);
    }
    count(Change.DELETE, batch.size());
    returnRows(batch);
  }
}
