package io.massifdb.rangestore.lease;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.seam.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;

/// Tracks when a record's leaseholder last heard from each coordinator, on its own monotonic clock
/// (R10). It is kept in memory per lease, so all timeouts restart with a new lease. An unknown
/// record counts from the first inquiry, which also makes it safe to evict the oldest entry.
/// Guarded by `lock`.
public final class RecordLiveness {
  private static final int ENTRIES_MAX = 100_000;

  private final ReentrantLock lock = new ReentrantLock();
  private final LinkedHashMap<Key, Sign> signs = new LinkedHashMap<>(16, 0.75f, true);
  private final Clock clock;
  private final long timeoutNanos;

  /// Every heartbeat since this time has an entry.
  private long completeSinceNanos;

  /// When the coordinator was last heard, or else when its record was first asked for.
  private record Sign(long nanos, boolean heard) {}

  RecordLiveness(Clock clock, Duration timeout) {
    this.clock = clock;

    completeSinceNanos = clock.monotonicNanos();
    timeoutNanos = timeout.toNanos();
  }

  /// Records a heartbeat, or another request of the coordinator that concerns the record.
  public void heard(Key record) {
    lock.lock();
    try {
      signs.put(record, new Sign(clock.monotonicNanos(), true));
      evict();
    } finally {
      lock.unlock();
    }
  }

  /// Has the coordinator been silent for the timeout? The first inquiry starts the count.
  public boolean isSilent(Key record) {
    lock.lock();
    try {
      long now = clock.monotonicNanos();
      Sign last = signs.get(record);
      if (last == null) {
        signs.put(record, new Sign(now, false));
        evict();
        return false;
      }
      return now - last.nanos() > timeoutNanos;
    } finally {
      lock.unlock();
    }
  }

  /// Has the coordinator been silent for half the timeout, so that it has missed heartbeats?
  public boolean isOverdue(Key record) {
    lock.lock();
    try {
      Sign last = signs.get(record);
      return last != null && clock.monotonicNanos() - last.nanos() > timeoutNanos / 2;
    } finally {
      lock.unlock();
    }
  }

  /// Whether a coordinator that cannot be reached may be given up, because it no longer relies on
  /// any heartbeat (scenario F28). One that this lease has heard gets half the timeout, so that it
  /// survives a short pause. Any other was last heard by an earlier leaseholder.
  public boolean isPastTrust(Key record) {
    lock.lock();
    try {
      Sign last = signs.get(record);
      return (last != null && last.heard())
          ? isOverdue(record)
          : clock.monotonicNanos() - completeSinceNanos > timeoutNanos / 5;
    } finally {
      lock.unlock();
    }
  }

  public void forget(Key record) {
    lock.lock();
    try {
      signs.remove(record);
    } finally {
      lock.unlock();
    }
  }

  /// Restarts all timeouts.
  public void forgetAll() {
    lock.lock();
    try {
      signs.clear();
      completeSinceNanos = clock.monotonicNanos();
    } finally {
      lock.unlock();
    }
  }

  private void evict() {
    if (signs.size() > ENTRIES_MAX) {
      Map.Entry<Key, Sign> eldest = signs.entrySet().iterator().next();
      signs.remove(eldest.getKey());
      completeSinceNanos = clock.monotonicNanos();
    }
  }
}
