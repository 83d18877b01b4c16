package io.massifdb.execution.write.partition;

import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.layout.TableColumn;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.operator.BatchBuilder;
import io.massifdb.execution.operator.Expressions;
import io.massifdb.execution.trigger.WriteTriggers;
import io.massifdb.execution.write.ChangedRows;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.PartitionTarget;
import org.jspecify.annotations.Nullable;

/// The BEFORE UPDATE triggers of one leaf, over rows of the partitioned table.
final class LeafUpdateTriggers {
  private final TableLayout leaf;
  private final WriteTriggers triggers;
  private final Expressions fromParent;
  private final Expressions toParent;
  private final ChangedRows changed;
  private final EvaluationContext evaluation;

  LeafUpdateTriggers(
      TableLayout leaf,
      PartitionTarget.BeforeUpdate plan,
      ChangedRows changed,
      ExecutionContext context) {
    this.leaf = leaf;
    this.triggers = context.references().armTriggers(leaf, plan.duties(), context.workspace());
    this.fromParent = new Expressions(plan.fromParent());
    this.toParent = new Expressions(plan.toParent());
    this.changed = changed;
    this.evaluation = context.evaluation();
  }

  /// The new row as the triggers leave it. Null when one skips it, or the statement has changed the
  /// old one already.
  ///
  /// @param oldRow a batch of one row without a selection, as `newRow` is
  @Nullable Batch fire(Batch oldRow, Batch newRow) {
    @Nullable Object[] old = inLeaf(oldRow);
    @Nullable Object[] row =
        changed.contains(leaf, old)
            ? null
            : triggers.before(Trigger.Event.UPDATE, old, inLeaf(newRow));
    if (row == null) {
      return null;
    }
    BatchBuilder one = new BatchBuilder(Each.map(leaf.columns(), TableColumn::type));
    one.appendDatums(row);
    return new Batch(1, toParent.evaluate(one.take(), evaluation));
  }

  private @Nullable Object[] inLeaf(Batch row) {
    return new Batch(1, fromParent.evaluate(row, evaluation)).datums(0);
  }
}
