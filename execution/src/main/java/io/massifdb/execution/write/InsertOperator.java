package io.massifdb.execution.write;

import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.layout.TableColumn;
import io.massifdb.execution.access.DataWrites;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.operator.BatchBuilder;
import io.massifdb.execution.operator.Expressions;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.operator.WideRows;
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
  private final boolean returnsInput;

  /// False if foreign keys are checked only after the last write. Parents are then not read ahead,
  /// because each flush would make them be read again.
  private boolean checksEachBatch;

  /// The rows whose foreign keys are checked after the last write, since a row may refer to one
  /// that comes later.
  private @Nullable RowSpool unchecked;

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
    this.returnsInput = plan.returnsInput();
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
        new ForeignKeyChecker(table, plan.references(), plan.referenced(), plan.duties(), context);
  }

  @Override
  protected void write(InputRows rows) {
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
    checksEachBatch = rows.isOneBatch() || !references.hasChecks();
    try {
      rows.forEach(batch -> write(batch, resolver, it -> checkOrKeep(it, check)));
      if (unchecked != null) {
        unchecked.forEach(check);
      }
    } finally {
      if (unchecked != null) {
        unchecked.close();
        unchecked = null;
      }
    }
  }

  private void checkOrKeep(Batch written, Consumer<Batch> check) {
    if (checksEachBatch) {
      check.accept(written);
      return;
    }
    if (unchecked == null) {
      unchecked =
          new RowSpool(plan.conflict() == null ? tableTypes() : pairTypes(), context.workspace());
    }
    unchecked.append(written);
  }

  /// @param done gets the rows that were written, if RETURNING or a foreign key needs them
  private void write(Batch input, @Nullable ConflictResolver resolver, Consumer<Batch> done) {
    boolean triggered = triggers.fireBeforeRows();
    WideRows parts =
        new WideRows(
            input,
            () -> !plan.generated().isEmpty() || WideRows.mayWiden(plan.row()),
            some -> triggered ? newRows(some) : generated.fill(newRows(some)));
    do {
      Batch rows = parts.next();
      checksEachBatch &= !parts.hasNext() || !references.hasChecks();
      Batch given = returnsInput ? parts.lastInput() : null;
      if (triggered) {
        writeOneByOne(rows, given, resolver, done);
      } else {
        done.accept(store(rows, given, resolver));
      }
      context.evaluation().checkCancelled();
    } while (parts.hasNext());
  }

  private void writeOneByOne(
      Batch rows,
      @Nullable Batch given,
      @Nullable ConflictResolver resolver,
      Consumer<Batch> done) {
    BatchBuilder written = new BatchBuilder(resolver == null ? tableTypes() : pairTypes());
    DataWrites.Buffer buffer = context.data().writes().buffer();
    for (int i = 0; i < rows.size(); i++) {
      if (buffer != null && i % Batch.CAPACITY == 0) {
        // Triggers seldom change keys, so the checks of these rows can share a round trip.
        buffer.readAhead(uniqueKeys(rows, i, Math.min(rows.size(), i + Batch.CAPACITY)), List.of());
      }
      rowsBegun++;
      @Nullable Object[] row = triggers.before(Trigger.Event.INSERT, null, rows.datums(i));
      Batch one = given == null ? null : given.part(i, i + 1);
      Batch stored = row == null ? null : store(generated.fill(tableRow(row)), one, resolver);
      if (stored != null && stored.size() > 0) {
        written.append(stored.columns(), stored.row(0));
      }
      rowsDone++;
      // Triggers may widen rows too. A parent that a later row adds is looked for at the end.
      if (written.isFullOrLarge()) {
        done.accept(written.take());
      }
    }
    done.accept(written.take());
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

  /// @param given the input rows of the batch, if RETURNING reads them
  private Batch store(Batch batch, @Nullable Batch given, @Nullable ConflictResolver resolver) {
    constraints.test(batch);
    Batch written = resolver == null ? insert(batch) : resolve(batch, resolver);
    returnRows(given == null ? written : beside(written, given.compact()));
    return written;
  }

  private Batch insert(Batch batch) {
    WideRows parts = new WideRows(batch, () -> !table.expressions().isEmpty(), indexValues::ofNew);
    insertIndexed(parts.next());
    while (parts.hasNext()) {
      writer.flush();
      insertIndexed(parts.next());
    }
    if (checksEachBatch && !triggers.fireBeforeRows()) {
      references.readAhead(batch, writer);
    }
    writer.flush();
    count(Change.INSERT, batch.size());
    return batch;
  }

  private void insertIndexed(Batch rows) {
    for (int i = 0; i < rows.size(); i++) {
      @Nullable Object[] inserted = rows.datums(i);
      writer.insert(inserted);
      references.written(null, inserted);
      changed.addVersion(table, inserted);
      if (rowByRow) {
        writer.flush(); // A function in the trigger's WHEN must see the row.
      }
      triggers.after(Trigger.Event.INSERT, null, inserted);
    }
  }

  private List<SqlType> pairTypes() {
    return Stream.of(tableTypes(), tableTypes()).flatMap(List::stream).toList();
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
