package io.massifdb.kvapi.seam;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/// Time and timers: the system's clocks in production, virtual time in simulation. No other product
/// code reads the time.
public interface Clock {
  /// Monotonic nanoseconds from an arbitrary origin, including time spent suspended (scenario F18).
  long monotonicNanos();

  /// Milliseconds since 1970 as this node believes; may jump. Never part of a correctness argument.
  long wallMillis();

  void sleep(Duration duration) throws InterruptedException;

  /// Runs `action` once after `delay`, on a thread of the clock: it must not block.
  Timer schedule(Duration delay, Runnable action);

  /// Waits for the future at most `timeout`; true when it is done (normally or not). The future
  /// itself is not changed.
  boolean await(CompletableFuture<?> future, Duration timeout) throws InterruptedException;

  interface Timer {
    /// Has no effect when the action already started.
    void cancel();
  }

  /// Where periodic tasks and retries on this clock are counted. Only a node's clock counts them.
  default Observer observer() {
    return Observer.NONE;
  }

  /// Hears of the work that repeats by this clock. It must not block.
  interface Observer {
    Observer NONE = new Observer() {};

    default void taskRan(String task, long nanos, boolean failed) {}

    default void retried(String policy) {}
  }
}
