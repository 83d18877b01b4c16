package io.massifdb.execution.write;

import io.massifdb.catalog.layout.TableColumn;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.ExecutionContext;
import io.massifdb.execution.operator.BatchBuilder;
import io.massifdb.execution.operator.Expressions;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.spill.RowSpool;
import io.massifdb.execution.trigger.WriteTriggers;
import io.massifdb.execution.usage.TableUsage.Change;
import io.massifdb.expression.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.ReferenceCheck;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// What INSERT, UPDATE and DELETE share: all work is done at the first call of `next`, then the
/// rows of RETURNING are delivered. The input is read to its end before the first write, so that a
/// statement never meets its own rows. Input and results go to disk when they are large.
abstract class WritingOperator implements MutationOperator {
  final TableLayout table;
  final ExecutionContext context;
  final WriteTriggers triggers;
  private final Operator input;
  private final List<SqlType> inputTypes;
  private final @Nullable List<Expression> returning;
  private @Nullable Supplier<@Nullable Batch> unreadResults;
  private @Nullable RowSpool results;
  private @Nullable Expressions returned;
  private boolean done;
  private long affected;

  WritingOperator(
      PhysicalPlan.Mutation plan,
      Operator input,
      @Nullable List<Expression> returning,
      ExecutionContext context) {
    this.table = plan.table();
    this.input = input;
    this.inputTypes = plan.input().types();
    this.returning = returning;
    // No trigger may run for a row whose key turns out to be taken.
    this.context =
        plan.duties().triggers().isEmpty()
            ? context
            : context.withData(context.data().checkingAtOnce());
    this.triggers = new WriteTriggers(table, plan.duties(), context);
  }

  /// Writes what the input rows ask for.
  abstract void write(RowSpool rows);

  /// The trigger of a later row may remove an earlier one, together with the key that it refers to.
  final void checkAtEndIfTriggered(List<ReferenceCheck> checks) {
    if (triggers.fireBeforeRows()) {
      checks.forEach(it -> context.references().checkAtEnd(it.parent().tableId()));
    }
  }

  final void count(long rows) {
    affected += rows;
  }

  /// Counts rows for the command tag and for the statistics of the table.
  final void count(Change change, long rows) {
    count(rows);
    context.data().usage().written(table.tableId(), change, rows);
  }

  /// Adds the RETURNING row of each living row; the batch is what RETURNING's expressions see.
  final void returnRows(Batch batch) {
    List<Expression> expressions = returning;
    RowSpool store = results;
    if (expressions == null || store == null || batch.size() == 0) {
      return;
    }
    if (returned == null) {
      returned = new Expressions(expressions);
    }
    Vector[] values = returned.evaluate(batch, context.evaluation());
    store.append(new Batch(batch.rowCount(), values, batch.selection(), batch.size()));
  }

  final boolean returnsRows() {
    return returning != null;
  }

  final List<SqlType> tableTypes() {
    return table.columns().stream().map(TableColumn::type).toList();
  }

  /// A batch of one table row.
  final Batch tableRow(@Nullable Object[] row) {
    BatchBuilder one = new BatchBuilder(tableTypes());
    one.appendDatums(row);
    return one.take();
  }

  /// A batch of one of the rows.
  static Batch rowOf(Batch rows, int index, List<SqlType> types) {
    BatchBuilder one = new BatchBuilder(types);
    one.append(rows.columns(), rows.row(index));
    return one.take();
  }

  static Batch beside(Batch left, Batch right) {
    Vector[] columns = new Vector[left.columnCount() + right.columnCount()];
    System.arraycopy(left.columns(), 0, columns, 0, left.columnCount());
    System.arraycopy(right.columns(), 0, columns, left.columnCount(), right.columnCount());
    return new Batch(left.rowCount(), columns, left.selection(), left.size());
  }

  @Override
  public void open() {
    done = false;
    unreadResults = null;
    affected = 0;
    if (returning != null) {
      results = new RowSpool(returning.stream().map(Expression::type).toList(), context);
    }
  }

  @Override
  public @Nullable Batch next() {
    if (!done) {
      done = true;
      context.references().session().using(table.tableId(), this::writeAll);
      unreadResults = results == null ? null : results.reader();
    }
    return unreadResults == null ? null : unreadResults.get();
  }

  private void writeAll() {
    triggers.begin();
    try (RowSpool rows = new RowSpool(inputTypes, context)) {
      rows.drain(input);
      write(rows);
    }
    triggers.end();
  }

  @Override
  public long affectedRows() {
    return affected;
  }

  @Override
  public void close() {
    input.close();
    unreadResults = null;
    if (results != null) {
      results.close();
      results = null;
    }
  }
}
