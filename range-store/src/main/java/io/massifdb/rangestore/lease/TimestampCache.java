package io.massifdb.rangestore.lease;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Records the highest read timestamp of each key, so that no write goes below it (R3, R4). An
/// entry's owner, the only transaction that read at that timestamp, may still write at it. An entry
/// without an owner (a barrier of recovery, a record's floor, or two readers) excludes every
/// writer. All other keys count as read at the low-water mark, which is set when a lease starts
/// (R7) and rises when entries are evicted, because the cache is full or they are old.
///
/// Reads enter the younger of two generations. An eviction drops the older one as a whole, so it
/// visits no entry. Guarded by `lock`.
public final class TimestampCache {
  /// A cache that holds at most this part of its limit does not age. That would free little, and
  /// would make long transactions on a quiet range commit later than they need to.
  private static final int SMALL_PART = 256;

  private final ReentrantLock lock = new ReentrantLock();
  private final int entriesMax;
  private ReadMarks younger = new ReadMarks();
  private ReadMarks older = new ReadMarks();
  private Timestamp lowWater;
  private boolean evictedSinceAging;

  TimestampCache(int entriesMax, Timestamp lowWater) {
    this.entriesMax = entriesMax;
    this.lowWater = lowWater;
  }

  /// Records a read. A null `owner` makes it a barrier, which excludes the reader's own writes too.
  public void add(KeySpan span, Timestamp at, @Nullable TransactionId owner) {
    lock.lock();
    try {
      if (at.isAfter(lowWater)) {
        younger.add(span, at, owner);
        if (younger.size() > entriesMax / 2) {
          evictOlder();
        }
      }
    } finally {
      lock.unlock();
    }
  }

  /// Whether the reads of the key allow the transaction to write at `at`.
  public boolean allows(Key key, Timestamp at, @Nullable TransactionId writer) {
    lock.lock();
    try {
      return at.isAfter(lowWater)
          && !younger.excludes(key, at, writer)
          && !older.excludes(key, at, writer);
    } finally {
      lock.unlock();
    }
  }

  /// Like [#allows], for all keys of the span.
  public boolean allowsAll(KeySpan span, Timestamp at, TransactionId writer) {
    lock.lock();
    try {
      return at.isAfter(lowWater)
          && !younger.excludes(span, at, writer)
          && !older.excludes(span, at, writer);
    } finally {
      lock.unlock();
    }
  }

  /// Returns M, at which every key counts as read. All that earlier leases wrote is at or below it.
  public Timestamp lowWater() {
    lock.lock();
    try {
      return lowWater;
    } finally {
      lock.unlock();
    }
  }

  /// Returns the highest read timestamp of the key, whoever owns it.
  public Timestamp floor(Key key) {
    lock.lock();
    try {
      return Timestamp.max(lowWater, Timestamp.max(younger.floor(key), older.floor(key)));
    } finally {
      lock.unlock();
    }
  }

  /// Evicts the older generation, if it was complete at the previous call. The limit of entries
  /// holds for each range, so without this a node's heap would grow with the number of its ranges.
  public void age() {
    lock.lock();
    try {
      if (!evictedSinceAging && size() > entriesMax / SMALL_PART) {
        evictOlder();
      }
      evictedSinceAging = false;
    } finally {
      lock.unlock();
    }
  }

  public int size() {
    lock.lock();
    try {
      return younger.size() + older.size();
    } finally {
      lock.unlock();
    }
  }

  private void evictOlder() {
    lowWater = Timestamp.max(lowWater, older.newest());
    older = younger;
    younger = new ReadMarks();
    evictedSinceAging = true;
  }
}
