package io.massifdb.execution.write;

import io.massifdb.catalog.layout.TableColumn;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.ExecutionContext;
import io.massifdb.execution.operator.Expressions;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.spill.RowSpool;
import io.massifdb.execution.usage.TableUsage.Change;
import io.massifdb.expression.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// What INSERT, UPDATE and DELETE share: all work is done at the first call of `next`, then the
/// rows of RETURNING are delivered. The input is read to its end before the first write, so that a
/// statement never meets its own rows. Input and results go to disk when they are large.
abstract class WritingOperator implements MutationOperator {
  final TableLayout table;
  final ExecutionContext context;
  private final Operator input;
  private final List<SqlType> inputTypes;
  private final @Nullable List<Expression> returning;
  private @Nullable Supplier<@Nullable Batch> unreadResults;
  private @Nullable RowSpool results;
  private boolean done;
  private long affected;

  WritingOperator(
      TableLayout table,
      Operator input,
      List<SqlType> inputTypes,
      @Nullable List<Expression> returning,
      ExecutionContext context) {
    this.table = table;
    this.input = input;
    this.inputTypes = inputTypes;
    this.returning = returning;
    this.context = context;
  }

  /// Writes what the input rows ask for.
  abstract void write(RowSpool rows);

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
    Vector[] values = new Expressions(expressions).evaluate(batch, context.evaluation());
    store.append(new Batch(batch.rowCount(), values, batch.selection(), batch.size()));
  }

  final boolean returnsRows() {
    return returning != null;
  }

  final List<SqlType> tableTypes() {
    return table.columns().stream().map(TableColumn::type).toList();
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
      try (RowSpool rows = new RowSpool(inputTypes, context)) {
        rows.drain(input);
        write(rows);
      }
      unreadResults = results == null ? null : results.reader();
    }
    return unreadResults == null ? null : unreadResults.get();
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
