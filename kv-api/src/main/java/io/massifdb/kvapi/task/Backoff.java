package io.massifdb.kvapi.task;

import io.massifdb.kvapi.seam.Clock;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;

/// A retry policy: how long a caller pauses before it tries or looks again. The caller decides what
/// it retries and when it gives up. A policy has no state, so all threads may share one.
///
/// @param name labels the count of retries in the metrics, so it must not hold user data
/// @param delay gives the pause after the n-th attempt, counted from 1
public record Backoff(String name, IntFunction<Duration> delay) {
  public static Backoff constant(String name, Duration pause) {
    return new Backoff(name, _ -> pause);
  }

  /// Doubles the pause after each attempt, up to `longest`.
  public static Backoff exponential(String name, Duration first, Duration longest) {
    return new Backoff(
        name,
        attempt -> {
          Duration doubled = first.multipliedBy(1L << Math.min(attempt - 1, 30));
          return doubled.compareTo(longest) < 0 ? doubled : longest;
        });
  }

  /// Pauses as after the first attempt, which is all that a constant policy needs.
  public void pause(Clock clock) throws InterruptedException {
    pause(clock, 1);
  }

  public void pause(Clock clock, int attempt) throws InterruptedException {
    sleep(clock, delay.apply(attempt));
  }

  /// Pauses until the deadline at most.
  public void pause(Deadline deadline, int attempt) throws InterruptedException {
    sleep(deadline.clock(), deadline.remainingUpTo(delay.apply(attempt)));
  }

  public boolean tryPause(Clock clock) {
    return tryPause(clock, 1);
  }

  /// Returns false if the thread was interrupted, and leaves its interrupt flag set.
  public boolean tryPause(Clock clock, int attempt) {
    return trySleep(clock, delay.apply(attempt));
  }

  /// As [#tryPause(Clock, int)], until the deadline at most.
  public boolean tryPause(Deadline deadline, int attempt) {
    return trySleep(deadline.clock(), deadline.remainingUpTo(delay.apply(attempt)));
  }

  /// Asks until the condition holds.
  public void await(Clock clock, BooleanSupplier condition) throws InterruptedException {
    for (int attempt = 1; !condition.getAsBoolean(); attempt++) {
      pause(clock, attempt);
    }
  }

  /// Asks until the condition holds, and once more at the deadline. Returns the last answer.
  public boolean await(Deadline deadline, BooleanSupplier condition) throws InterruptedException {
    for (int attempt = 1; !condition.getAsBoolean(); attempt++) {
      if (deadline.hasPassed()) {
        return false;
      }
      pause(deadline, attempt);
    }
    return true;
  }

  private boolean trySleep(Clock clock, Duration length) {
    try {
      sleep(clock, length);
      return true;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void sleep(Clock clock, Duration length) throws InterruptedException {
    clock.observer().retried(name);
    clock.sleep(length);
  }
}
