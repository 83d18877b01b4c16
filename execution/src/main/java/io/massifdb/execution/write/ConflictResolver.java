package io.massifdb.execution.write;

import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableColumn;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.operator.BatchBuilder;
import io.massifdb.execution.trigger.WriteTriggers;
import io.massifdb.execution.usage.TableUsage.Change;
import io.massifdb.execution.write.row.ExclusionCheck;
import io.massifdb.execution.write.row.ForeignKeyChecker;
import io.massifdb.execution.write.row.GeneratedColumns;
import io.massifdb.execution.write.row.IndexValues;
import io.massifdb.execution.write.row.RowConstraints;
import io.massifdb.execution.write.row.RowWriter;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.Conflict;
import io.massifdb.planner.plan.PhysicalPlan.Insert;
import io.massifdb.planner.plan.RowCheck;
import io.massifdb.sqlfrontend.bind.result.CheckKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/// INSERT ... ON CONFLICT. It looks up the conflicts of many rows at once, with the statement's own
/// writes in view, and then decides row by row.
final class ConflictResolver {
  private final TableLayout table;
  private final ExecutionContext context;
  private final RowWriter writer;
  private final IndexValues indexValues;
  private final IndexValues arbiterValues;
  private final RemovedKeyLocks leaving;
  private final RowConstraints constraints;

  /// The check options of views, which hold for a proposed row only if it is inserted.
  private final @Nullable RowConstraints checkOptions;

  private final List<ExclusionCheck> exclusions;
  private final @Nullable ConflictUpdate update;
  private final ForeignKeyChecker references;
  private final GeneratedColumns generated;
  private final ChangedRows changed;
  private final WriteTriggers triggers;
  private final StaleRows stale;
  private final boolean rowByRow;
  private final boolean meetsDeferrableKey;

  private final ConflictingRows holders;

  ConflictResolver(
      Insert plan,
      List<RowCheck> checks,
      Conflict conflict,
      @Nullable ConflictUpdate update,
      ForeignKeyChecker references,
      ChangedRows changed,
      WriteTriggers triggers,
      RowConstraints.Queries queries,
      ExecutionContext context) {
    this.triggers = triggers;
    this.rowByRow = context.isRowByRow(plan);
    this.stale = new StaleRows(plan.table(), context);
    this.references = references;
    this.changed = changed;
    this.generated = new GeneratedColumns(plan.generated(), context.evaluation());
    this.table = plan.table();
    this.context = context;
    this.leaving = new RemovedKeyLocks(table, plan.referenced(), context.data());
    this.indexValues = new IndexValues(table, context.evaluation());
    this.writer = new RowWriter(table, context.data(), context.evaluation());
    this.constraints = RowConstraints.afterConflict(table, checks, queries, context);
    List<RowCheck> ofViews = Each.filter(checks, it -> it.kind() == CheckKind.VIEW);
    this.checkOptions =
        ofViews.isEmpty() ? null : new RowConstraints(table, ofViews, queries, context);
    List<IndexLayout> arbiters =
        table.indexes().stream()
            .filter(IndexLayout::unique)
            .filter(index -> conflict.isArbiter(index.indexId()))
            .toList();
    this.update = update;
    this.holders =
        new ConflictingRows(
            table,
            arbiters,
            update != null,
            conflict.readsStamp(),
            ConflictingRows.strength(plan),
            context.data());
    this.meetsDeferrableKey = conflict.meetsDeferrableKey();
    this.exclusions =
        table.secondaries().stream()
            .filter(index -> index.excludes() && index.state().isPublic())
            .filter(index -> conflict.isArbiter(index.indexId()))
            .map(index -> new ExclusionCheck(table, index, context.data(), context.evaluation()))
            .toList();
    List<IndexLayout> deciding = new ArrayList<>(Each.filter(arbiters, it -> !it.primary()));
    exclusions.forEach(it -> deciding.add(it.index()));
    this.arbiterValues = new IndexValues(table, deciding, context.evaluation());
  }

  /// Inserts each row or handles its conflict.
  ///
  /// @param written receives each inserted or updated row (new values followed by old ones) and its
  ///   index in the batch
  void write(Batch batch, ObjIntConsumer<@Nullable Object[]> written) {
    Batch source = arbiterValues.ofNew(batch);
    for (int from = 0; from < batch.size(); from += Batch.CAPACITY) {
      context.evaluation().checkCancelled();
      List<@Nullable Object[]> rows = new ArrayList<>();
      for (int i = from; i < Math.min(batch.size(), from + Batch.CAPACITY); i++) {
        rows.add(source.datums(i));
      }
      write(rows, from, written);
    }
  }

  private void write(
      List<@Nullable Object[]> rows, int from, ObjIntConsumer<@Nullable Object[]> written) {
    if (!holders.find(rows)) {
      int half = rows.size() / 2;
      write(rows.subList(0, half), from, written);
      write(rows.subList(half, rows.size()), from + half, written);
      return;
    }
    for (int i = 0; i < rows.size(); i++) {
      @Nullable Object[] row = rows.get(i);
      if (isExcluded(row)) {
        continue;
      }
      @Nullable Object[] present = holders.of(row);
      @Nullable Object[] result = present == null ? insert(row) : update(present, row);
      if (result != null) {
        changed.addVersion(table, result);
        holders.add(result);
        written.accept(pair(result, present), from + i);
        context
            .data()
            .usage()
            .written(table.tableId(), present == null ? Change.INSERT : Change.UPDATE, 1);
      }
    }
    leaving.lock();
    writer.flush();
    holders.giveBackUnused();
  }

  /// Only DO NOTHING has exclusion constraints as arbiters.
  private boolean isExcluded(@Nullable Object[] row) {
    if (exclusions.isEmpty()) {
      return false;
    }
    writer.flush();
    return exclusions.stream().anyMatch(exclusion -> exclusion.forbids(row));
  }

  private static @Nullable Object[] pair(
      @Nullable Object[] first, @Nullable Object @Nullable [] second) {
    @Nullable Object[] pair = Arrays.copyOf(first, 2 * first.length);
    if (second != null) {
      System.arraycopy(second, 0, pair, first.length, first.length);
    }
    return pair;
  }

  private @Nullable Object[] insert(@Nullable Object[] row) {
    if (meetsDeferrableKey) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "ON CONFLICT does not support deferrable unique constraints/exclusion constraints as"
              + " arbiters");
    }
    if (checkOptions != null) {
      checkOptions.testChecks(batchOf(row));
    }
    indexValues.ofNew(row);
    writer.insert(row);
    references.written(null, row);
    queueTriggers(Trigger.Event.INSERT, null, row);
    return row;
  }

  private @Nullable Object @Nullable [] update(
      @Nullable Object[] present, @Nullable Object[] excluded) {
    if (update == null) {
      return null;
    }
    if (changed.contains(table, present)) {
      throw new SqlException(
              SqlState.CARDINALITY_VIOLATION,
              "ON CONFLICT DO UPDATE command cannot affect row a second time")
          .withHint(
              "Ensure that no rows proposed for insertion within the same command have duplicate"
                  + " constrained values.");
    }
    Batch assigned = update.newRow(holders.withStamp(pair(present, excluded), present));
    if (assigned != null && triggers.fireBeforeRows()) {
      assigned = afterTriggers(present, assigned);
    }
    if (assigned == null) {
      return null;
    }
    stale.requireNone(Collections.singletonList(present), "updated");
    Batch filled = generated.fill(assigned);
    constraints.test(filled);
    @Nullable Object[] row = indexValues.ofNew(filled).datums(0);
    indexValues.ofStored(present);
    leaving.updated(present, row);
    writer.removeOld(present, row);
    writer.addNew(present, row);
    references.removed(present, row);
    references.written(present, row);
    changed.add(table, present);
    holders.remove(present);
    queueTriggers(Trigger.Event.UPDATE, present, row);
    return row;
  }

  /// The new row as the BEFORE UPDATE triggers leave it; null when one skips it.
  private @Nullable Batch afterTriggers(@Nullable Object[] present, Batch assigned) {
    @Nullable Object[] row =
        triggers.before(Trigger.Event.UPDATE, present, generated.cleared(assigned.datums(0)));
    return row == null ? null : batchOf(row);
  }

  private Batch batchOf(@Nullable Object[] row) {
    BatchBuilder one = new BatchBuilder(table.columns().stream().map(TableColumn::type).toList());
    one.appendDatums(row);
    return one.take();
  }

  private void queueTriggers(
      Trigger.Event event, @Nullable Object @Nullable [] oldRow, @Nullable Object[] row) {
    if (rowByRow) {
      leaving.lock();
      writer.flush(); // A function in the trigger's WHEN must see the row.
    }
    triggers.after(event, oldRow, row);
  }
}
