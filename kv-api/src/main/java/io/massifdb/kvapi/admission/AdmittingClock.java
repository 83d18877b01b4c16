package io.massifdb.kvapi.admission;

import io.massifdb.kvapi.seam.Clock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/// A clock whose waits free the caller's slot and do not count as processor time.
public final class AdmittingClock implements Clock {
  private final Clock clock;
  private final Observer observer;

  public AdmittingClock(Clock clock, Observer observer) {
    this.clock = clock;
    this.observer = observer;
  }

  @Override
  public Observer observer() {
    return observer;
  }

  @Override
  public long monotonicNanos() {
    return clock.monotonicNanos();
  }

  @Override
  public long wallMillis() {
    return clock.wallMillis();
  }

  @Override
  public void sleep(Duration duration) throws InterruptedException {
    try (var _ = Work.waiting()) {
      clock.sleep(duration);
    }
  }

  @Override
  public Timer schedule(Duration delay, Runnable action) {
    return clock.schedule(delay, action);
  }

  @Override
  public boolean await(CompletableFuture<?> future, Duration timeout) throws InterruptedException {
    if (future.isDone()) {
      return true;
    }
    try (var _ = Work.waiting()) {
      return clock.await(future, timeout);
    }
  }
}
