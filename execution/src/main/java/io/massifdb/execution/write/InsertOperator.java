package io.massifdb.execution.write;

import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.layout.TableColumn;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.operator.BatchBuilder;
import io.massifdb.execution.operator.Expressions;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.spill.RowSpool;
import io.massifdb.execution.usage.TableUsage.Change;
import io.massifdb.execution.write.row.ForeignKeyChecker;
import io.massifdb.execution.write.row.GeneratedColumns;
import io.massifdb.execution.write.row.IndexValues;
import io.massifdb.execution.write.row.RowConstraints;
import io.massifdb.execution.write.row.RowWriter;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.LongVector;
import io.massifdb.expression.vector.Vector;
import io.massifdb.kvapi.Key;
import io.massifdb.planner.plan.Conflict;
import io.massifdb.planner.plan.PhysicalPlan.Insert;
import io.massifdb.planner.plan.RowCheck;
import io.massifdb.sqlfrontend.bind.result.CheckKind;
import java.util.BitSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// INSERT, with or without ON CONFLICT.
public final class InsertOperator extends WritingOperator {
  private final Insert plan;
  private final Expressions row;
  private final List<RowCheck> checks;
  private final RowConstraints.Queries queries;
  private final RowConstraints constraints;
  private final RowWriter writer;
  private final IndexValues indexValues;
  private final ForeignKeyChecker references;
  private final @Nullable ConflictUpdate update;
  private final ChangedRows changed;
  private final GeneratedColumns generated;

  /// False if foreign keys are checked only after the last write. Parents are then not read ahead,
  /// because each flush would make them be read again.
  private boolean checksEachBatch;

  /// These count the input rows whose BEFORE triggers have begun and finished.
  private int rowsBegun;

  private int rowsDone;

  /// The indexes, among all proposed rows, of those that ON CONFLICT has written.
  private final BitSet resolved = new BitSet(0);

  private int rowsProposed;

  public InsertOperator(
      Insert plan,
      Operator input,
      @Nullable ConflictUpdate update,
      ChangedRows changed,
      RowConstraints.Queries queries,
      ExecutionContext context) {
    super(plan, input, plan.returning(), context);
    this.generated = new GeneratedColumns(plan.generated(), context.evaluation());
    this.plan = plan;
    this.update = update;
    this.changed = changed;
    this.queries = queries;
    this.row = new Expressions(plan.row(), context.parts());
    this.checks = postponeViewChecks(plan.checks(), queries);
    this.constraints =
        new RowConstraints(
            table,
            Each.filter(checks, it -> plan.conflict() == null || it.kind() != CheckKind.VIEW),
            queries,
            context);
    this.indexValues = new IndexValues(table, context.evaluation());
    this.writer = new RowWriter(table, this.context.data(), context.evaluation());
    this.references =
        new ForeignKeyChecker(
            table, plan.references(), plan.referenced(), plan.duties().keys(), context);
  }

  @Override
  protected void write(RowSpool rows) {
    checkAtEndIfTriggered(plan.references());
    resolved.clear();
    rowsProposed = 0;
    Conflict conflict = plan.conflict();
    ConflictResolver resolver =
        conflict == null
            ? null
            : new ConflictResolver(
                plan, checks, conflict, update, references, changed, triggers, queries, context);
    Consumer<Batch> check = resolver == null ? references::check : references::checkChanged;
    checksEachBatch = !rows.isOnDisk() || !references.hasChecks();
    if (checksEachBatch) {
      rows.forEach(batch -> check.accept(write(batch, resolver)));
      return;
    }
    // A row may refer to one that comes later.
    try (RowSpool written =
        new RowSpool(resolver == null ? tableTypes() : pairTypes(), context.workspace())) {
      rows.forEach(batch -> written.append(write(batch, resolver)));
      written.forEach(check);
    }
  }

  /// Returns the rows that were written, if RETURNING or a foreign key needs them.
  private Batch write(Batch input, @Nullable ConflictResolver resolver) {
    Batch rows = newRows(input);
    return triggers.fireBeforeRows() ? writeOneByOne(rows, resolver) : store(rows, resolver);
  }

  private Batch writeOneByOne(Batch rows, @Nullable ConflictResolver resolver) {
    BatchBuilder written = new BatchBuilder(resolver == null ? tableTypes() : pairTypes());
    for (int i = 0; i < rows.size(); i++) {
      if (i % Batch.CAPACITY == 0) {
        // Triggers seldom change keys, so the checks of these rows can share a round trip.
        context
            .data()
            .readAhead(uniqueKeys(rows, i, Math.min(rows.size(), i + Batch.CAPACITY)), List.of());
      }
      rowsBegun++;
      @Nullable Object[] row = triggers.before(Trigger.Event.INSERT, null, rows.datums(i));
      Batch stored = row == null ? null : store(tableRow(row), resolver);
      if (stored != null && stored.size() > 0) {
        written.append(stored.columns(), stored.row(0));
      }
      rowsDone++;
    }
    return written.take();
  }

  /// After a failure while writing row by row, returns the input index of the failed row.
  public OptionalInt unfinishedRow() {
    return rowsBegun > rowsDone ? OptionalInt.of(rowsDone) : OptionalInt.empty();
  }

  private List<Key> uniqueKeys(Batch rows, int from, int to) {
    return IntStream.range(from, to)
        .mapToObj(rows::datums)
        .flatMap(it -> writer.checkedKeys(it).stream())
        .distinct()
        .toList();
  }

  private Batch store(Batch rows, @Nullable ConflictResolver resolver) {
    Batch batch = generated.fill(rows);
    constraints.test(batch);
    Batch written = resolver == null ? insert(batch) : resolve(batch, resolver);
    returnRows(written);
    return written;
  }

  private Batch insert(Batch batch) {
    Batch rows = indexValues.ofNew(batch);
    for (int i = 0; i < batch.size(); i++) {
      @Nullable Object[] inserted = rows.datums(i);
      writer.insert(inserted);
      references.written(null, inserted);
      changed.addVersion(table, inserted);
      if (rowByRow) {
        writer.flush(); // A function in the trigger's WHEN must see the row.
      }
      triggers.after(Trigger.Event.INSERT, null, inserted);
    }
    if (checksEachBatch && !triggers.fireBeforeRows()) {
      references.readAhead(batch, writer);
    }
    writer.flush();
    count(Change.INSERT, batch.size());
    return batch;
  }

  private List<SqlType> pairTypes() {
    return Stream.concat(tableTypes().stream(), tableTypes().stream()).toList();
  }

  /// Returns each new row followed by the one that it replaced.
  private Batch resolve(Batch batch, ConflictResolver resolver) {
    BatchBuilder results = new BatchBuilder(pairTypes());
    resolver.write(
        batch,
        (written, place) -> {
          count(1);
          if (returnsRows()) {
            resolved.set(rowsProposed + place);
          }
          if (returnsRows() || rowByRow || references.hasChecks()) {
            results.appendDatums(written);
          }
        });
    rowsProposed += batch.size();
    return results.take();
  }

  /// Whether the input row at this place gave a row of RETURNING. Valid without BEFORE triggers.
  public boolean hasReturned(int place) {
    return plan.conflict() == null || resolved.get(place);
  }

  private Batch newRows(Batch rows) {
    Vector[] columns = row.evaluate(rows, context.evaluation());
    for (int ordinal : table.primary().keyOrdinals()) {
      TableColumn column = table.columns().get(ordinal);
      if (column.hidden()) {
        LongVector ids = new LongVector(column.type(), rows.size());
        ids.resize(rows.size());
        for (int i = 0; i < rows.size(); i++) {
          ids.setLong(i, context.rowIds().next());
        }
        columns[ordinal] = ids;
      }
    }
    return new Batch(rows.size(), columns);
  }
}
