package io.massifdb.execution.write;

import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.operator.Expressions;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.operator.WideRows;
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
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// UPDATE. A row that the input names several times (UPDATE ... FROM) is changed once.
public final class UpdateOperator extends WritingOperator {
  private final Update plan;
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
    this.plan = plan;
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
        new ForeignKeyChecker(table, plan.references(), plan.referenced(), plan.duties(), context);
    boolean readCommitted = context.data().reads().isReadCommitted();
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
    if (widens(old)) {
      return; // The new rows may not fit into memory together.
    }
    // A generated value could fail for a row that a trigger will fix.
    changes.add(
        plan,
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
  protected void write(InputRows rows) {
    if (rows.isOneBatch() && !triggers.fireBeforeRows()) {
      targets.forEach(rows, "updated", old -> updateTogether(old, rows.types()));
    } else {
      updateInParts(rows.types(), action -> targets.forEach(rows, "updated", action));
    }
  }

  private void updateTogether(Batch old, List<SqlType> types) {
    if (widens(old)) {
      updateInParts(types, action -> action.accept(old));
    } else if (old.size() > 0) {
      Batch pairs = removeOld(old, completed(old, assigned(old)));
      addNew(pairs, true);
      references.checkChanged(pairs);
    }
  }

  /// References are checked after the last write.
  ///
  /// @param batches hands each batch of the input to its argument
  private void updateInParts(List<SqlType> inputTypes, Consumer<Consumer<Batch>> batches) {
    List<SqlType> types = new ArrayList<>(tableTypes());
    types.addAll(inputTypes);
    boolean triggered = triggers.fireBeforeRows();
    boolean keepsKeys = !triggered && LargeWrites.keepsKeys(plan);
    try (RowSpool pairs = new RowSpool(types, context.workspace())) {
      batches.accept(old -> {
        if (triggered) {
          updateOneByOne(old, inputTypes, pairs);
        } else if (keepsKeys) {
          forEachPart(old, (some, made) -> update(some, made, pairs));
        } else {
          forEachPart(old, (some, made) -> pairs.append(removeOld(some, made)));
        }
      });
      if (!triggered && !keepsKeys) {
        // All old keys are removed by now, so a row can take that of another.
        pairs.forEach(batch -> addNew(batch, false));
      }
      if (references.hasChecks()) {
        pairs.forEach(references::checkChanged);
      }
    }
  }

  /// Completes the new rows in parts of a few megabytes.
  ///
  /// @param action gets some input rows, and their new rows under the same selection
  private void forEachPart(Batch old, BiConsumer<Batch, Batch> action) {
    int width = table.columns().size();
    WideRows parts =
        new WideRows(old, () -> widens(old), some -> beside(completed(some, assigned(some)), some));
    while (parts.hasNext()) {
      Batch pairs = parts.next();
      action.accept(columns(pairs, width, pairs.columnCount()), columns(pairs, 0, width));
      context.evaluation().checkCancelled();
    }
  }

  private static Batch columns(Batch rows, int from, int end) {
    return new Batch(
        rows.rowCount(),
        Arrays.copyOfRange(rows.columns(), from, end),
        rows.selection(),
        rows.size());
  }

  /// The input has computed the assigned values, and its batches are sized for them.
  private boolean widens(Batch old) {
    if (old.size() <= WideRows.SLICE_ROWS) {
      return false;
    }
    List<Expression> values = new ArrayList<>();
    plan.generated().forEach(it -> values.add(it.value()));
    table.expressions().forEach(it -> values.add(it.value()));
    return WideRows.mayWiden(values);
  }

  /// @param unchecked gets the rows whose references are to be checked
  private void update(Batch old, Batch completed, RowSpool unchecked) {
    Batch pairs = beside(completed, indexValues.ofStored(old));
    List<Pair> rows = new ArrayList<>(pairs.size());
    for (int i = 0; i < pairs.size(); i++) {
      Pair pair = pair(pairs, i);
      writer.removeOld(pair.oldRow, pair.newRow);
      rows.add(pair);
    }
    addNew(pairs, rows::get, false);
    if (references.hasChecks()) {
      unchecked.append(pairs);
    }
  }

  private void updateOneByOne(Batch old, List<SqlType> types, RowSpool unchecked) {
    Batch newRows = assigned(old);
    for (int i = 0; i < old.size(); i++) {
      @Nullable Object[] newRow =
          triggers.before(
              Trigger.Event.UPDATE,
              old.datums(i, 0, table.columns().size()),
              generated.cleared(newRows.datums(i)));
      if (newRow != null) {
        Batch one = rowOf(old, i, types);
        update(one, completed(one, tableRow(newRow)), unchecked);
      }
    }
  }

  private Batch assigned(Batch old) {
    return computed(row, old);
  }

  /// Tests the new rows, and adds their generated columns and the values for their indexes.
  private Batch completed(Batch input, Batch assigned) {
    stale.requireNone(input, "updated");
    Batch filled = generated.fill(assigned);
    constraints.test(filled);
    return indexValues.ofNew(filled);
  }

  /// Returns each new table row followed by its input row.
  private Batch removeOld(Batch input, Batch changed) {
    Batch old = indexValues.ofStored(input);
    Batch pairs = beside(changed, old);
    for (int i = 0; i < pairs.size(); i++) {
      Pair pair = pair(pairs, i);
      writer.removeOld(pair.oldRow, pair.newRow);
    }
    return pairs;
  }

  @SuppressWarnings("ArrayRecordComponent")
  private record Pair(@Nullable Object[] oldRow, @Nullable Object[] newRow) {}

  /// A column that the statement does not assign has one vector for both rows, and is decoded once.
  @SuppressWarnings("ReferenceEquality")
  private Pair pair(Batch pairs, int index) {
    int width = table.columns().size();
    @Nullable Object[] oldRow = pairs.datums(index, width, 2 * width);
    @Nullable Object[] newRow = new @Nullable Object[width];
    for (int c = 0; c < width; c++) {
      newRow[c] = pairs.column(c) == pairs.column(width + c) ? oldRow[c] : pairs.get(index, c);
    }
    return new Pair(oldRow, newRow);
  }

  private void addNew(Batch pairs, boolean checksNext) {
    addNew(pairs, i -> pair(pairs, i), checksNext);
  }

  /// @param checksNext whether the references of just these rows are checked next
  private void addNew(Batch pairs, IntFunction<Pair> rows, boolean checksNext) {
    for (int i = 0; i < pairs.size(); i++) {
      Pair pair = rows.apply(i);
      @Nullable Object[] oldRow = pair.oldRow;
      @Nullable Object[] newRow = pair.newRow;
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
