package io.massifdb.execution.write;

import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.operator.Expressions;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.operator.scan.PointGetOperator;
import io.massifdb.execution.spill.RowSpool;
import io.massifdb.execution.usage.TableUsage.Change;
import io.massifdb.execution.write.row.ForeignKeyChecker;
import io.massifdb.execution.write.row.GeneratedColumns;
import io.massifdb.execution.write.row.IndexValues;
import io.massifdb.execution.write.row.RowConstraints;
import io.massifdb.execution.write.row.RowWriter;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.Update;
import io.massifdb.planner.plan.RowCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// UPDATE. A row that the input names several times (UPDATE ... FROM) is changed once.
public final class UpdateOperator extends WritingOperator {
  private final Expressions row;
  private final RowConstraints constraints;
  private final RowWriter writer;
  private final IndexValues indexValues;
  private final RemovedKeyLocks leaving;
  private final GeneratedColumns generated;
  private final ForeignKeyChecker references;
  private final TargetRows targets;
  private final StaleRows stale;
  private final boolean findsKeyChanges;

  public UpdateOperator(
      Update plan,
      Operator input,
      TargetRows targets,
      RowConstraints.Queries queries,
      ExecutionContext context) {
    super(plan, input, plan.returning(), context);
    this.stale = new StaleRows(table, context);
    this.targets = targets;
    checkAtEndIfTriggered(plan.references());
    this.row = new Expressions(plan.row(), context.parts());
    this.constraints =
        new RowConstraints(table, postponeViewChecks(plan.checks(), queries), queries, context);
    this.leaving = new RemovedKeyLocks(table, plan.referenced(), context.data());
    this.indexValues = new IndexValues(table, context.evaluation());
    this.writer = new RowWriter(table, this.context.data(), context.evaluation());
    this.generated = new GeneratedColumns(plan.generated(), context.evaluation());
    this.references =
        new ForeignKeyChecker(
            table, plan.references(), plan.referenced(), plan.duties().keys(), context);
    boolean readCommitted = context.data().isReadCommitted();
    this.findsKeyChanges =
        readCommitted && KeyChanges.assignsKey(plan) && KeyChanges.ownsLocks(plan.input());
    if (readCommitted && rowByRow && input instanceof PointGetOperator byKey) {
      // StaleRows must be able to tell that another transaction has updated the row.
      byKey.keepSnapshot();
    }
    if (readCommitted
        && input instanceof PointGetOperator byKey
        && !plan.checks().isEmpty()
        && mayComputeTwice(plan)) {
      // PostgreSQL computes the new row first, so it refuses a bad one without a wait.
      byKey.beforeWait(old -> {
        if (old.size() > 0) {
          constraints.test(generated.fill(assigned(old)));
        }
      });
    }
  }

  @Override
  protected boolean findsKeyChanges() {
    return findsKeyChanges;
  }

  @Override
  protected void findKeyChanges(Batch old, KeyChanges changes) {
    // A generated value could fail for a row that a trigger will fix.
    changes.add(
        table,
        old,
        triggers.fireBeforeRows() ? assigned(old) : generated.fill(assigned(old)),
        _ -> false);
  }

  private boolean mayComputeTwice(Update plan) {
    return !triggers.fireBeforeRows()
        && !rowByRow
        && plan.input() instanceof PhysicalPlan.PointGet get
        && Each.all(plan.checks(), it -> it.query() == null)
        && Stream.of(
                plan.row().stream(),
                plan.checks().stream().map(RowCheck::condition),
                Stream.ofNullable(get.filter()),
                Stream.ofNullable(get.projections()).flatMap(List::stream))
            .flatMap(it -> it)
            .noneMatch(value ->
                ExpressionTree.any(
                    value,
                    it -> it instanceof Expression.Call call && call.function().isVolatile()));
  }

  @Override
  protected void write(RowSpool rows) {
    if (!rows.isOnDisk() && !triggers.fireBeforeRows()) {
      targets.forEach(
          rows,
          "updated",
          old -> {
            if (old.size() > 0) {
              Batch pairs = removeOld(old, assigned(old));
              addNew(pairs, true);
              references.checkChanged(pairs);
            }
          });
      return;
    }
    // Remove all old keys before adding new ones, and check references after the last write.
    List<SqlType> types = new ArrayList<>(tableTypes());
    types.addAll(rows.types());
    try (RowSpool pairs = new RowSpool(types, context.workspace())) {
      if (triggers.fireBeforeRows()) {
        targets.forEach(rows, "updated", old -> updateOneByOne(old, rows.types(), pairs));
      } else {
        targets.forEach(rows, "updated", old -> pairs.append(removeOld(old, assigned(old))));
        pairs.forEach(batch -> addNew(batch, false));
      }
      if (references.hasChecks()) {
        pairs.forEach(references::checkChanged);
      }
    }
  }

  /// @param pairs gets the rows whose references are to be checked
  private void updateOneByOne(Batch old, List<SqlType> types, RowSpool pairs) {
    Batch newRows = assigned(old);
    for (int i = 0; i < old.size(); i++) {
      @Nullable Object[] newRow =
          triggers.before(
              Trigger.Event.UPDATE,
              old.datums(i, 0, table.columns().size()),
              generated.cleared(newRows.datums(i)));
      if (newRow != null) {
        Batch pair = removeOld(rowOf(old, i, types), tableRow(newRow));
        addNew(pair, false);
        if (references.hasChecks()) {
          pairs.append(pair);
        }
      }
    }
  }

  private Batch assigned(Batch old) {
    return new Batch(
        old.rowCount(), row.evaluate(old, context.evaluation()), old.selection(), old.size());
  }

  /// Returns each new table row followed by its input row.
  private Batch removeOld(Batch input, Batch assigned) {
    stale.requireNone(input, "updated");
    Batch filled = generated.fill(assigned);
    constraints.test(filled);
    Batch changed = indexValues.ofNew(filled);
    Batch old = indexValues.ofStored(input);
    for (int i = 0; i < old.size(); i++) {
      writer.removeOld(old.datums(i, 0, table.columns().size()), changed.datums(i));
    }
    return beside(changed, old);
  }

  /// @param checksNext whether the references of just these rows are checked next
  private void addNew(Batch pairs, boolean checksNext) {
    int width = table.columns().size();
    for (int i = 0; i < pairs.size(); i++) {
      @Nullable Object[] newRow = pairs.datums(i, 0, width);
      @Nullable Object[] oldRow = pairs.datums(i, width, 2 * width);
      leaving.updated(oldRow, newRow);
      writer.addNew(oldRow, newRow);
      targets.noteChanged(newRow);
      references.removed(oldRow, newRow);
      references.written(oldRow, newRow);
      if (rowByRow) {
        leaving.lock();
        writer.flush(); // A function in the trigger's WHEN must see the row.
      }
      triggers.after(Trigger.Event.UPDATE, oldRow, newRow);
    }
    leaving.lock();
    if (checksNext) {
      references.readAheadChanged(pairs, writer);
    }
    writer.flush();
    count(Change.UPDATE, pairs.size());
    returnRows(pairs);
  }
}
