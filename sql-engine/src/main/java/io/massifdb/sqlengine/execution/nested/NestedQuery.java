package io.massifdb.sqlengine.execution.nested;

import io.massifdb.execution.ResultCursor;
import io.massifdb.execution.operator.BatchBuilder;
import io.massifdb.execution.spill.RowSpool;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.txnlayer.StatementView;
import java.util.ArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// One run of a query or of DML inside a routine.
final class NestedQuery {

  private static final int FIRST_LOOP_ROWS = 10;
  private static final int LOOP_ROWS = 50;

  private final PlanExecutor executor;
  private final KvTransaction kv;
  private final Invocation invocation;
  private final PlannedStatement plan;
  private final Bindings bindings;
  private final EvaluationContext evaluation;
  private long delivered;

  NestedQuery(
      PlanExecutor executor,
      KvTransaction kv,
      Invocation invocation,
      PlannedStatement plan,
      Bindings bindings) {
    this.executor = executor;
    this.kv = kv;
    this.invocation = invocation;
    this.plan = plan;
    this.bindings = bindings;
    // The variables may change while the rows are read.
    this.evaluation = executor.evaluation(new ArrayList<>(bindings.values()));
  }

  ResultCursor open() {
    return executor.openNested(plan, evaluation, bindings.rows(), !invocation.readOnly);
  }

  /// Passes each row to the sink as it is produced.
  Outcome stream(RowSink sink) {
    boolean pauses = sink.pause() == RowSink.Pause.STATEMENTS && !invocation.readOnly;
    try (ResultCursor cursor = open();
        StatementView view = pauses ? kv.open().statements().suspend(false) : null) {
      Supplier<@Nullable Batch> rows = () -> next(cursor, view);
      boolean prefetches =
          sink.pause() == RowSink.Pause.STATEMENTS
              && !invocation.mayCommit
              && plan.order().isRowByRow(plan.plan());
      deliver(prefetches ? () -> prefetch(rows) : rows, sink);
      return outcome(delivered, "SELECT " + delivered);
    }
  }

  /// Runs to the end before the first row is handed over, so that it can be repeated after a
  /// conflict.
  Outcome complete(RowSink sink) {
    Collected run =
        executor.retries().run(() -> runToEnd(sink), () -> !invocation.readOnly, () -> {});
    try (RowSpool rows = run.rows()) {
      Outcome outcome;
      try (ResultCursor cursor = run.cursor()) {
        outcome = outcome(cursor.rowCount(), cursor.commandTag());
        executor.runKeyActionsAndTriggers(cursor.references());
      }
      deliver(rows.reader(), sink);
      return outcome;
    }
  }

  private record Collected(ResultCursor cursor, RowSpool rows) {}

  private Collected runToEnd(RowSink sink) {
    ResultCursor cursor = open();
    RowSpool rows = executor.spool(plan.types());
    try {
      collect(cursor, rows, sink);
      return new Collected(cursor, rows);
    } catch (RuntimeException | Error e) {
      try (rows;
          cursor) {
        throw e;
      }
    }
  }

  /// A FOR loop computes as many rows ahead of its body as PostgreSQL's does in a function.
  private @Nullable Batch prefetch(Supplier<@Nullable Batch> source) {
    BatchBuilder rows = new BatchBuilder(plan.types());
    while (rows.size() < (delivered == 0 ? FIRST_LOOP_ROWS : LOOP_ROWS)) {
      Batch batch = source.get();
      if (batch == null) {
        break;
      }
      for (int i = 0; i < batch.size(); i++) {
        rows.append(batch.columns(), batch.row(i));
      }
    }
    return rows.takeIfAny();
  }

  private void collect(ResultCursor cursor, RowSpool rows, RowSink sink) {
    boolean writes =
        plan.plan() instanceof PhysicalPlan.Mutation
            || plan.plan() instanceof PhysicalPlan.WithSteps;
    long wanted = sink.equals(RowSink.NONE) ? 0 : sink.wanted();
    for (Batch batch = next(cursor, null); batch != null; batch = next(cursor, null)) {
      if (wanted > 0) {
        rows.append(batch);
        wanted -= batch.size();
        if (wanted <= 0 && !writes) {
          return;
        }
      }
    }
  }

  private @Nullable Batch next(ResultCursor cursor, @Nullable StatementView view) {
    invocation.inStatement = true;
    try {
      return view == null ? cursor.next() : view.<@Nullable Batch>read(cursor::next);
    } finally {
      invocation.inStatement = false;
    }
  }

  private void deliver(Supplier<@Nullable Batch> batches, RowSink sink) {
    for (Batch batch = batches.get(); batch != null; batch = batches.get()) {
      for (int i = 0; i < batch.size(); i++) {
        @Nullable Object[] row = new @Nullable Object[plan.types().size()];
        for (int column = 0; column < row.length; column++) {
          row[column] = batch.get(i, column);
        }
        delivered++;
        if (!sink.row(plan.columns(), row) || delivered == sink.wanted()) {
          return;
        }
      }
    }
  }

  private Outcome outcome(long rows, String tag) {
    return new Outcome(rows, tag, plan.givesRows() ? plan.columns() : null);
  }
}
