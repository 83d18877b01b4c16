package io.massifdb.sqlengine.execution.retry;

import io.massifdb.execution.ResultCursor;
import io.massifdb.expression.vector.Batch;
import io.massifdb.sqlengine.transaction.DeferredWork;
import io.massifdb.sqlengine.transaction.DrawnValues;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.sqlengine.transaction.Nesting;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.StatementRetryException;
import io.massifdb.txnlayer.Transaction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Retries a statement on a new snapshot while keeping its locks. This happens for the first
/// statement of a transaction, at SERIALIZABLE for any other if the earlier reads still hold, and
/// at READ COMMITTED if it is not known what became of a row. The foreign key actions and AFTER
/// triggers that follow are separate statements and must run outside the retry.
public final class StatementRetries {
  /// After this many retries the whole transaction restarts. READ COMMITTED cannot restart and
  /// needs no limit, since each try holds more of its locks.
  private static final int RETRIES_MAX = 100;

  private final KvTransaction kv;
  private final Nesting nesting;
  private final DeferredWork deferredWork;
  private final DrawnValues drawn;
  private final Attempts attempts;

  public StatementRetries(
      KvTransaction kv,
      Nesting nesting,
      DeferredWork deferredWork,
      DrawnValues drawn,
      Attempts attempts) {
    this.drawn = drawn;
    this.kv = kv;
    this.nesting = nesting;
    this.deferredWork = deferredWork;
    this.attempts = attempts;
  }

  /// @param canUndo whether `undo` can still take back what the caller has done with the rows
  public <T extends @Nullable Object> T run(
      Supplier<T> statement, BooleanSupplier canUndo, Runnable undo) {
    long effects = nesting.nestedEffects();
    Runnable restore = deferredWork.restorer();
    Runnable redraw = drawn.restorer();
    Transaction open = kv.open();
    for (int retries = 0; ; retries++) {
      boolean allowed = retries < RETRIES_MAX || open.isolation() == IsolationLevel.READ_COMMITTED;
      BooleanSupplier possible =
          () -> allowed && effects == nesting.nestedEffects() && canUndo.getAsBoolean();
      try {
        return open.statements().<T>restartable(possible, statement);
      } catch (StatementRetryException e) {
        if (!possible.getAsBoolean()) {
          throw e;
        }
        undo.run();
        open.statements().restart();
        attempts.retried(e);
        restore.run();
        redraw.run();
      }
    }
  }

  /// As [#run], for a cursor that is read to its end. The caller closes it.
  public ResultCursor drained(
      Supplier<ResultCursor> opener, Consumer<Batch> sink, BooleanSupplier canUndo, Runnable undo) {
    return run(
        () -> {
          ResultCursor cursor = opener.get();
          try {
            for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
              sink.accept(batch);
            }
            return cursor;
          } catch (RuntimeException | Error e) {
            try (cursor) {
              throw e;
            }
          }
        },
        canUndo,
        undo);
  }
}
