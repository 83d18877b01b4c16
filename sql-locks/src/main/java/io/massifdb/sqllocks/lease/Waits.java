package io.massifdb.sqllocks.lease;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.task.Backoff;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/// Waits for the catalog's protocols. Waits can be cancelled, and end with 57P01 when the node
/// stops.
public record Waits(Clock clock) {
  /// The interval between checks for cancellation.
  public static final Duration SLICE = Duration.ofMillis(100);

  /// How long a node waits for its transactions before it answers that they are still running.
  public static final Duration PATIENCE = Duration.ofSeconds(1);

  public static final Duration CALL = Duration.ofSeconds(3);

  private static final Backoff POLL = Backoff.constant("catalog", Duration.ofMillis(20));

  public boolean await(CompletableFuture<?> future, Duration timeout, Runnable cancelled) {
    return awaitWhile(() -> true, future, timeout, cancelled);
  }

  /// Returns false at the timeout, or when the future is no longer `expected` to complete.
  public boolean awaitWhile(
      BooleanSupplier expected, CompletableFuture<?> future, Duration timeout, Runnable cancelled) {
    long deadline = clock.monotonicNanos() + timeout.toNanos();
    while (!await(future, SLICE)) {
      cancelled.run();
      if (clock.monotonicNanos() - deadline >= 0 || !expected.getAsBoolean()) {
        return false;
      }
    }
    return true;
  }

  public boolean await(CompletableFuture<?> future, Duration timeout) {
    try {
      return clock.await(future, timeout);
    } catch (InterruptedException e) {
      throw stopping();
    }
  }

  public void pause() {
    if (!POLL.tryPause(clock)) {
      throw stopping();
    }
  }

  public static SqlException stopping() {
    Thread.currentThread().interrupt();
    return new SqlException(SqlState.ADMIN_SHUTDOWN, "the node is stopping");
  }
}
