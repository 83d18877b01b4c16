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
  private final LinkedHashMap<Key, Long> heardNanos = new LinkedHashMap<>(16, 0.75f, true);
  private final Clock clock;
  private final long timeoutNanos;

  RecordLiveness(Clock clock, Duration timeout) {
    this.clock = clock;
    timeoutNanos = timeout.toNanos();
  }

  /// Records a heartbeat, or another request of the coordinator that concerns the record.
  public void heard(Key record) {
    lock.lock();
    try {
      heardNanos.put(record, clock.monotonicNanos());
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
      Long heard = heardNanos.get(record);
      if (heard == null) {
        heardNanos.put(record, now);
        evict();
        return false;
      }
      return now - heard > timeoutNanos;
    } finally {
      lock.unlock();
    }
  }

  /// Has the coordinator been silent for half the timeout, so that it has missed heartbeats?
  public boolean isOverdue(Key record) {
    lock.lock();
    try {
      Long heard = heardNanos.get(record);
      return heard != null && clock.monotonicNanos() - heard > timeoutNanos / 2;
    } finally {
      lock.unlock();
    }
  }

  public void forget(Key record) {
    lock.lock();
    try {
      heardNanos.remove(record);
    } finally {
      lock.unlock();
    }
  }

  /// Restarts all timeouts.
  public void forgetAll() {
    lock.lock();
    try {
      heardNanos.clear();
    } finally {
      lock.unlock();
    }
  }

  private void evict() {
    if (heardNanos.size() > ENTRIES_MAX) {
      Map.Entry<Key, Long> eldest = heardNanos.entrySet().iterator().next();
      heardNanos.remove(eldest.getKey());
    }
  }
}
