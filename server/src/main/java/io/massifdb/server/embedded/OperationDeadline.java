package io.massifdb.server.embedded;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/// Limits how long the application's thread waits for one operation of an embedded cluster.
final class OperationDeadline {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final Duration PAUSE = Duration.ofMillis(10);

  private final String task;
  private final long endNanos;

  /// @param task completes "cannot ..." in the message of the failure
  OperationDeadline(String task) {
    this(task, LIMIT);
  }

  OperationDeadline(String task, Duration limit) {
    this.task = task;
    this.endNanos = System.nanoTime() + limit.toNanos();
  }

  /// Repeats a step until it does not throw.
  <T> T retry(Supplier<T> step) {
    while (true) {
      try {
        return step.get();
      } catch (RuntimeException e) {
        if (System.nanoTime() - endNanos > 0) {
          throw failed(String.valueOf(e.getMessage()), e);
        }
      }
      try {
        Thread.sleep(PAUSE);
      } catch (InterruptedException e) {
        throw interrupted(e);
      }
    }
  }

  void await(CompletableFuture<?> future) {
    try {
      var _ = future.get(endNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      throw failed(String.valueOf(cause.getMessage()), cause);
    } catch (TimeoutException e) {
      throw failed("the nodes do not answer in time", e);
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  private IllegalStateException interrupted(InterruptedException e) {
    Thread.currentThread().interrupt();
    return failed("interrupted", e);
  }

  private IllegalStateException failed(String reason, Throwable cause) {
    return new IllegalStateException("cannot " + task + ": " + reason, cause);
  }
}
