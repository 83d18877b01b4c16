package io.massifdb.server.seam.inline;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/// Checks the carriers of a node while they have guests, and sleeps otherwise. Thread-safe.
final class Watchdog {
  /// A guest can hold up its loop for at most twice as long. It is several of the kernel's time
  /// slices, or every short step that a busy machine preempts would pass for a long one.
  private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final List<Carrier> carriers = new CopyOnWriteArrayList<>();
  private final AtomicBoolean resting = new AtomicBoolean();
  private final Thread thread =
      Thread.ofPlatform().daemon().name("event-loop-watchdog").unstarted(this::watch);

  void add(Carrier carrier) {
    carriers.add(carrier);
  }

  void start() {
    thread.start();
  }

  /// A carrier has work, or has ended.
  void alert() {
    if (resting.get() && resting.compareAndSet(true, false)) {
      LockSupport.unpark(thread);
    }
  }

  private void watch() {
    boolean ended = false;
    while (!ended) {
      try {
        if (!checkAll()) {
          rest();
        }
        ended = allEnded();
      } catch (OutOfMemoryError _) {
        // A statement has filled the heap and is about to fail; the loops still need watching.
      }
      LockSupport.parkNanos(this, INTERVAL_NANOS);
    }
  }

  private boolean checkAll() {
    boolean busy = false;
    for (Carrier carrier : carriers) {
      busy |= carrier.check();
    }
    return busy;
  }

  private void rest() {
    resting.set(true);
    // Work that arrived before the flag was set did not alert this thread.
    while (resting.get() && !allEnded() && carriers.stream().allMatch(Carrier::isIdle)) {
      LockSupport.park(this);
    }
    resting.set(false);
  }

  private boolean allEnded() {
    for (Carrier carrier : carriers) {
      if (!carrier.hasEnded()) {
        return false;
      }
    }
    return true;
  }
}
