package io.massifdb.rangestore.lease;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.caches.VersionCache;
import io.massifdb.rangestore.caches.VersionChange;
import io.massifdb.rangestore.changes.ChangeLog;
import io.massifdb.rangestore.changes.ChangeLogs;
import io.massifdb.rangestore.mvcc.CacheCheck;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// An upper bound for the newest version of each key, kept in memory. Most rows that a transaction
/// writes were not written since it began. Then the engine need not be searched for a newer version
/// (R4) or for one of its own (R9). A second bound for each index spares a refresh its walk over
/// the rows (R5). A third, for the begin timestamps of the range's records, spares a commit the
/// search for a record that does not exist (R10).
///
/// Keys share slots, so a bound may be too high, which costs a lookup. This is the cache of the
/// lease, so the applier reports each version before the engine holds it. Thread-safe.
public final class RecentWrites implements VersionCache {
  private static final int PLACES = 512;

  private final AtomicLongArray newest = new AtomicLongArray(PLACES);

  private final IndexBounds indexes = new IndexBounds();
  private final AtomicLong newestRecorded = new AtomicLong();
  private final AtomicReference<@Nullable ChangeLog> log = new AtomicReference<>();
  private final ReentrantLock opening = new ReentrantLock();

  private final @Nullable CacheCheck check;

  /// @param before an upper bound for all versions, and for the begin timestamps of all records, at
  ///   the start of the lease
  public RecentWrites(Timestamp before, @Nullable CacheCheck check) {
    this.check = check;
    raiseAll(KeySpan.ALL, before);
  }

  @Override
  public boolean isUnused() {
    return false;
  }

  @Override
  public void replaced(KeySpan span, Timestamp newest) {
    raiseAll(span, newest);
  }

  private void raiseAll(KeySpan span, Timestamp to) {
    recorded(to);
    indexes.raiseSpan(span, to);
    for (int i = 0; i < PLACES; i++) {
      newest.accumulateAndGet(i, to.value(), Math::max);
    }
    ChangeLog open = log.get();
    if (open != null) {
      open.missesUpTo(to);
    }
  }

  @Override
  public void changed(List<VersionChange> changes) {
    Timestamp highest = Timestamp.ZERO;
    for (VersionChange change : changes) {
      if (change.adds()) {
        newest.accumulateAndGet(place(change.key()), change.at().value(), Math::max);
        indexes.raise(change.key(), change.at());
        highest = Timestamp.max(highest, change.at());
      }
    }
    ChangeLog open = log.get();
    if (open != null && !open.isClosed() && highest.isAfter(Timestamp.ZERO)) {
      open.add(
          changes.stream().filter(VersionChange::adds).map(VersionChange::key).toList(), highest);
    }
  }

  @Override
  public void recorded(Timestamp begin) {
    newestRecorded.accumulateAndGet(begin.value(), Math::max);
  }

  /// Called for a batch that writes or removes intents, at its keys and anywhere in the spans.
  void noteIntents(WriteBatch batch, List<KeySpan> spans) {
    ChangeLog open = log.get();
    if (open != null) {
      open.intents().touch(batch);
      spans.forEach(open.intents()::touchSpan);
    }
  }

  /// Returns an upper bound for all versions of the range.
  public Timestamp newest() {
    long max = 0;
    for (int i = 0; i < PLACES; i++) {
      max = Math.max(max, newest.get(i));
    }
    return new Timestamp(max);
  }

  /// Returns the log of written keys, if there is one. If `follower` is given, opens the log and
  /// keeps it open.
  public @Nullable ChangeLog log(@Nullable ChangeLogs follower) {
    opening.lock();
    try {
      ChangeLog open = log.get();
      if (follower == null) {
        return open;
      }
      if (open == null || open.isClosed()) {
        open = follower.open();
        // The order matters: a write that misses the log has already raised its slot.
        log.set(open);
        open.missesUpTo(newest());
      }
      follower.noteRead(open);
      return open;
    } finally {
      opening.unlock();
    }
  }

  /// Whether every version of the key is certainly below `at`.
  public boolean isUnwrittenSince(Key key, Timestamp at) {
    boolean isUnwritten = isBelow(key, at);
    if (isUnwritten && check != null && check.isOn()) {
      check.unwritten(key, at, () -> isBelow(key, at));
    }
    return isUnwritten;
  }

  /// Whether the span certainly has no version above `at`.
  public boolean isUnwrittenAfter(KeySpan span, Timestamp at) {
    boolean isUnwritten = indexes.isAtOrBelow(span, at);
    if (isUnwritten && check != null && check.isOn()) {
      check.unwrittenAfter(span, at, () -> indexes.isAtOrBelow(span, at));
    }
    return isUnwritten;
  }

  /// Whether the transaction certainly has no record at the anchor.
  public boolean hasNoRecord(Key anchor, TransactionId transaction) {
    boolean hasNone = beganAfterAllRecorded(transaction);
    if (hasNone && check != null && check.isOn()) {
      check.noRecord(anchor, transaction, () -> beganAfterAllRecorded(transaction));
    }
    return hasNone;
  }

  private boolean beganAfterAllRecorded(TransactionId transaction) {
    return transaction.begin().value() > newestRecorded.get();
  }

  private boolean isBelow(Key key, Timestamp at) {
    return newest.get(place(key)) < at.value();
  }

  private static int place(Key key) {
    int hash = key.hashCode() * 0x9E3779B9;
    return (hash >>> 16) % PLACES;
  }
}
