package io.massifdb.ddl.lease;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.task.Backoff;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** How the catalog's protocol waits: in slices, and with 57P01 when the node stops. */
public record Waits(Clock clock) {
  /** How long a wait goes on without asking whether it was cancelled. */
  public static final Duration SLICE = Duration.ofMillis(100);

  /** How long a node that is asked waits for its transactions before it says "not yet". */
  public static final Duration PATIENCE = Duration.ofSeconds(1);

  public static final Duration CALL = Duration.ofSeconds(3);

  private static final Backoff POLL = Backoff.constant("catalog", Duration.ofMillis(20));

  public boolean await(CompletableFuture<?> future, Duration timeout, Runnable cancelled) {
    long deadline = clock.monotonicNanos() + timeout.toNanos();
    while (!await(future, SLICE)) {
      cancelled.run();
      if (clock.monotonicNanos() - deadline >= 0) {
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
