package io.massifdb.execution.write;

import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.usage.TableUsage.Change;
import io.massifdb.execution.write.row.ForeignKeyChecker;
import io.massifdb.execution.write.row.IndexValues;
import io.massifdb.execution.write.row.RowWriter;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.PhysicalPlan.Delete;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// DELETE. A row that the input names several times (DELETE ... USING) is removed once.
public final class DeleteOperator extends WritingOperator {
  private final RowWriter writer;
  private final IndexValues indexValues;
  private final RemovedKeyLocks leaving;
  private final ForeignKeyChecker references;
  private final TargetRows targets;
  private final StaleRows stale;
  private final boolean hasTriggers;

  public DeleteOperator(Delete plan, Operator input, TargetRows targets, ExecutionContext context) {
    super(plan, input, plan.returning(), context);
    this.stale = new StaleRows(table, context);
    this.targets = targets;
    this.hasTriggers = !plan.duties().triggers().isEmpty();
    this.leaving = new RemovedKeyLocks(table, plan.referenced(), context.data());
    this.indexValues = new IndexValues(table, context.evaluation());
    this.writer = new RowWriter(table, context.data(), context.evaluation());
    this.references =
        new ForeignKeyChecker(
            table, java.util.List.of(), plan.referenced(), plan.duties(), context);
  }

  @Override
  protected void write(InputRows rows) {
    targets.forEach(
        rows, "deleted", triggers.fireBeforeRows() ? this::deleteOneByOne : this::delete);
  }

  private void deleteOneByOne(Batch batch) {
    for (int i = 0; i < batch.size(); i++) {
      @Nullable Object[] row = batch.datums(i, 0, table.columns().size());
      if (triggers.before(Trigger.Event.DELETE, row, row) != null) {
        delete(batch.select(new int[] {batch.row(i)}, 1));
      }
    }
  }

  private void delete(Batch batch) {
    stale.requireNone(batch, "deleted");
    Batch old = indexValues.ofStored(batch);
    int[] needed = batch.size() > 1 && !hasTriggers ? keyColumns() : null;
    for (int i = 0; i < batch.size(); i++) {
      @Nullable Object[] row =
          needed == null ? old.datums(i, 0, table.columns().size()) : datums(old, i, needed);
      writer.delete(row);
      leaving.deleted(row);
      references.removed(row, null);
      triggers.after(Trigger.Event.DELETE, row, null);
    }
    leaving.lock();
    writer.flush();
    count(Change.DELETE, batch.size());
    returnRows(batch);
  }

  /// The columns that lead to a row's entries. They include all that a foreign key can refer to.
  private int[] keyColumns() {
    return IntStream.range(0, table.columns().size()).filter(writer::deletesBy).toArray();
  }

  private @Nullable Object[] datums(Batch rows, int index, int[] columns) {
    @Nullable Object[] row = new @Nullable Object[table.columns().size()];
    for (int column : columns) {
      row[column] = rows.get(index, column);
    }
    return row;
  }
}
