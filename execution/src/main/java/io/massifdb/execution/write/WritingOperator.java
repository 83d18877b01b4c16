package io.massifdb.execution.write;

import io.massifdb.catalog.layout.TableColumn;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.operator.BatchBuilder;
import io.massifdb.execution.operator.Expressions;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.operator.SingleRows;
import io.massifdb.execution.operator.WideRows;
import io.massifdb.execution.spill.RowSpool;
import io.massifdb.execution.trigger.WriteTriggers;
import io.massifdb.execution.usage.TableUsage.Change;
import io.massifdb.execution.write.row.RowConstraints;
import io.massifdb.execution.write.row.WaitingEntries;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.ReferenceCheck;
import io.massifdb.planner.plan.RowCheck;
import io.massifdb.sqlfrontend.bind.result.CheckKind;
import io.massifdb.txnlayer.Claims;
import io.massifdb.txnlayer.ConditionFailedException;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The base of INSERT, UPDATE and DELETE. The first call of `next` does all the work; then the rows
/// of RETURNING are delivered. The input is read to its end before the first write, unless the node
/// works row by row or its [InputRows] are streamed. Either way it shows the tables as they were
/// before the statement. Other large inputs, and large results, spill to disk.
public abstract class WritingOperator implements MutationOperator {
  protected final TableLayout table;
  protected final ExecutionContext context;
  protected final WriteTriggers triggers;
  final boolean rowByRow;
  private final PhysicalPlan.Mutation plan;
  private final Operator input;
  private final List<SqlType> inputTypes;
  private final @Nullable List<Expression> returning;
  private @Nullable Supplier<@Nullable Batch> unreadResults;
  private @Nullable RowSpool results;
  private @Nullable Expressions returned;
  private @Nullable RowConstraints checksAfterWrite;
  private boolean pauses;
  private boolean begun;
  private boolean done;
  private long affected;

  protected WritingOperator(
      PhysicalPlan.Mutation plan,
      Operator input,
      @Nullable List<Expression> returning,
      ExecutionContext context) {
    this.plan = plan;
    this.table = plan.table();
    this.rowByRow = context.isRowByRow(plan);
    this.input = rowByRow ? new SingleRows(input) : input;
    this.inputTypes = plan.input().types();
    this.returning = returning;
    // No trigger or function may run for a row whose key turns out to be taken.
    this.context =
        plan.duties().triggers().isEmpty() && !rowByRow
            ? context
            : context.withData(
                context.data().withWrites(context.data().writes().checking(/* late= */ false)));
    this.triggers = context.references().armTriggers(table, plan.duties(), context.workspace());
  }

  protected abstract void write(InputRows rows);

  /// Whether [#findKeyChanges] must see the input before anything is written.
  protected boolean findsKeyChanges() {
    return false;
  }

  protected void findKeyChanges(Batch rows, KeyChanges changes) {}

  /// Returns the checks to make before a row is written. A function in a view's CHECK OPTION must
  /// see the written row, so [#returnRows] makes those checks.
  final List<RowCheck> postponeViewChecks(List<RowCheck> checks, RowConstraints.Queries queries) {
    if (!rowByRow) {
      return checks;
    }
    checksAfterWrite =
        new RowConstraints(
            table, Each.filter(checks, it -> it.kind() == CheckKind.VIEW), queries, context);
    return Each.filter(checks, it -> it.kind() != CheckKind.VIEW);
  }

  /// Lets a node that works row by row deliver each row as it is written. The caller must read to
  /// the end.
  public final void pauseAfterEachRow() {
    pauses = rowByRow && returning != null;
  }

  /// A trigger or function of a later row may remove an earlier one, or add the key that it refers
  /// to.
  final void checkAtEndIfTriggered(List<ReferenceCheck> checks) {
    if (rowByRow || triggers.fireBeforeRows()) {
      checks.forEach(it -> context.references().checkAtEnd(it.parent().tableId()));
    }
  }

  /// Adds to the rows that the statement reports as written.
  public final void count(long rows) {
    affected += rows;
  }

  protected final void count(Change change, long rows) {
    count(rows);
    context.data().usage().written(table.tableId(), change, rows);
  }

  /// Adds a RETURNING row for each selected row. The batch is the input of RETURNING's expressions.
  protected final void returnRows(Batch batch) {
    if (checksAfterWrite != null && batch.size() > 0) {
      checksAfterWrite.testChecks(batch);
    }
    List<Expression> expressions = returning;
    RowSpool store = results;
    if (expressions == null || store == null || batch.size() == 0) {
      return;
    }
    if (returned == null) {
      returned = new Expressions(expressions, context.parts());
    }
    Expressions values = returned;
    WideRows parts =
        new WideRows(batch, () -> WideRows.mayWiden(expressions), it -> computed(values, it));
    while (parts.hasNext()) {
      store.append(parts.next());
    }
  }

  protected final Batch computed(Expressions values, Batch rows) {
    return new Batch(
        rows.rowCount(),
        values.evaluate(rows, context.evaluation()),
        rows.selection(),
        rows.size());
  }

  protected final boolean returnsRows() {
    return returning != null;
  }

  protected final List<SqlType> tableTypes() {
    return table.columns().stream().map(TableColumn::type).toList();
  }

  final Batch tableRow(@Nullable Object[] row) {
    BatchBuilder one = new BatchBuilder(tableTypes());
    one.appendDatums(row);
    return one.take();
  }

  /// Copies one row into a batch of its own.
  protected static Batch rowOf(Batch rows, int index, List<SqlType> types) {
    BatchBuilder one = new BatchBuilder(types);
    one.append(rows.columns(), rows.row(index));
    return one.take();
  }

  protected static Batch beside(Batch left, Batch right) {
    Vector[] columns = new Vector[left.columnCount() + right.columnCount()];
    System.arraycopy(left.columns(), 0, columns, 0, left.columnCount());
    System.arraycopy(right.columns(), 0, columns, left.columnCount(), right.columnCount());
    return new Batch(left.rowCount(), columns, left.selection(), left.size());
  }

  @Override
  public void open() {
    done = false;
    begun = false;
    unreadResults = null;
    affected = 0;
  }

  @Override
  public @Nullable Batch next() {
    Batch batch = unreadResults == null ? null : unreadResults.get();
    while (batch == null && !done) {
      discardResults();
      if (returning != null) {
        results = new RowSpool(Each.map(returning, Expression::type), context.workspace());
      }
      context.references().session().using(plan, rowByRow ? this::writeRows : this::writeAll);
      unreadResults = results == null ? null : results.reader();
      batch = unreadResults == null ? null : unreadResults.get();
    }
    return batch;
  }

  private void writeAll() {
    done = true;
    triggers.begin();
    Claims sinceInput = findsKeyChanges() ? context.data().checks().claims() : null;
    for (boolean current = false; !current; ) {
      try (InputRows rows = new InputRows(inputTypes, context)) {
        rows.read(input, () -> LargeWrites.mayStream(plan));
        current = sinceInput == null || !rows.isOneBatch() || keyChanges(rows).lock(sinceInput);
        if (current && rows.isLarge()) {
          writeLarge(rows);
        } else if (current) {
          write(rows);
        }
      }
    }
    triggers.end();
  }

  private void writeLarge(InputRows rows) {
    DataAccess data = context.data();
    WaitingEntries waiting =
        WaitingEntries.begin(
            data, context.workspace(), LargeWrites.uniqueKeys(plan, data, /* mayFlush= */ true));
    if (waiting == null) {
      write(rows);
      return;
    }
    try (waiting) {
      write(rows);
      waiting.finish();
    } catch (ConditionFailedException failed) {
      throw waiting.errorFor(failed);
    }
  }

  private KeyChanges keyChanges(InputRows rows) {
    KeyChanges changes = new KeyChanges();
    rows.forEach(batch -> {
      if (batch.size() > 0) {
        findKeyChanges(batch, changes);
      }
    });
    return changes;
  }

  private void writeRows() {
    if (!begun) {
      begun = true;
      triggers.begin();
      input.open();
    }
    for (Batch row = input.next(); row != null; row = input.next()) {
      context.evaluation().checkCancelled();
      try (InputRows one = new InputRows(inputTypes, context)) {
        one.add(row);
        write(one);
      }
      if (pauses) {
        return;
      }
    }
    done = true;
    input.close();
    triggers.end();
  }

  @Override
  public long affectedRows() {
    return affected;
  }

  @Override
  public void close() {
    input.close();
    discardResults();
  }

  private void discardResults() {
    unreadResults = null;
    if (results != null) {
      results.close();
      results = null;
    }
  }
}
