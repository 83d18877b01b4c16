package io.massifdb.server.seam.inline;

import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/// Decides where each step of one virtual thread runs; a step lasts until the thread waits. Steps
/// run on the carrier of an event loop, unless the latest ones were long.
final class Guest implements Executor {
  private static final long LONG_STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /// One long step proves nothing: the operating system may have taken the processor away.
  private static final int DEBT_PER_LONG_STEP = 4;

  private static final int DEBT_MAX = 32;

  private final Carrier carrier;
  private final Executor elsewhere;

  /// Not volatile, and racy: a stale value only sends a step to the other place.
  private int debt;

  Guest(Carrier carrier, Executor elsewhere) {
    this.carrier = carrier;
    this.elsewhere = elsewhere;
  }

  @Override
  public void execute(Runnable continuation) {
    Step step = new Step(continuation);
    if (debt > DEBT_PER_LONG_STEP) {
      step.runElsewhere();
    } else {
      carrier.submit(step);
    }
  }

  /// The thread's work until it next waits.
  final class Step implements Runnable {
    final long readyNanos = System.nanoTime();
    private final Runnable continuation;

    private Step(Runnable continuation) {
      this.continuation = continuation;
    }

    @Override
    public void run() {
      var _ = runFrom(System.nanoTime());
    }

    /// Returns the time at which it ended.
    long runFrom(long startNanos) {
      continuation.run();
      long endNanos = System.nanoTime();
      int change = endNanos - startNanos > LONG_STEP_NANOS ? DEBT_PER_LONG_STEP : -1;
      debt = Math.clamp(debt + change, 0, DEBT_MAX);
      return endNanos;
    }

    void runElsewhere() {
      elsewhere.execute(this);
    }
  }
}
