package io.massifdb.txnlayer;

import io.massifdb.kvapi.task.Backoff;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Runs a node's own work in transactions, and ends each of them. Thread-safe.
public interface InternalTransactions {
  /// @param interrupted runs after an interrupted pause, and may throw to prevent the next attempt
  record Retries(
      int attempts, Predicate<RuntimeException> after, Backoff backoff, Runnable interrupted) {
    private static final Backoff BRIEF =
        Backoff.exponential("internal-transaction", Duration.ofMillis(1), Duration.ofMillis(20));
    public static final Retries NONE = new Retries(1, _ -> false);

    public Retries(int attempts, Predicate<RuntimeException> after) {
      this(attempts, after, BRIEF, () -> {});
    }
  }

  /// Runs the work in a new transaction whose first statement has begun. What the work does not
  /// commit is rolled back, and the failure of the last attempt is thrown as it is.
  <T extends @Nullable Object> T run(
      IsolationLevel level, boolean readOnly, Retries retries, Function<Transaction, T> work);

  /// Runs read-only work once, at SERIALIZABLE.
  default <T extends @Nullable Object> T read(Function<Transaction, T> work) {
    return run(IsolationLevel.SERIALIZABLE, /* readOnly= */ true, Retries.NONE, work);
  }

  /// Runs the work once at SERIALIZABLE, and commits it.
  default <T> T write(Function<Transaction, T> work) {
    return run(IsolationLevel.SERIALIZABLE, false, Retries.NONE, it -> commitAfter(work, it));
  }

  private static <T> T commitAfter(Function<Transaction, T> work, Transaction writer) {
    T result = work.apply(writer);
    writer.commit();
    return result;
  }
}
