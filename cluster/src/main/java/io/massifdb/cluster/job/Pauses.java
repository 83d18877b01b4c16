package io.massifdb.cluster.job;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.task.Backoff;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/// Waits on behalf of jobs. An interrupt means that the node is stopping, and ends the wait with
/// 57P01.
public final class Pauses {
  private Pauses() {}

  public static void pause(Clock clock, Backoff backoff, int attempt) {
    if (!backoff.tryPause(clock, attempt)) {
      throw interrupted();
    }
  }

  /// Returns whether the future completed in time.
  public static boolean await(Clock clock, CompletableFuture<?> future, Duration duration) {
    try {
      return clock.await(future, duration);
    } catch (InterruptedException _) {
      throw interrupted();
    }
  }

  static SqlException interrupted() {
    Thread.currentThread().interrupt();
    return new SqlException(SqlState.ADMIN_SHUTDOWN, "the node is stopping");
  }
}
