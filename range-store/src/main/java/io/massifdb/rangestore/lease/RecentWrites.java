package io.massifdb.rangestore.lease;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.changes.ChangeLog;
import io.massifdb.rangestore.changes.ChangeLogs;
import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * An upper bound of the newest version of each key, known without a look into the engine: most rows
 * that a transaction writes were not written since it began, and then there is neither a newer
 * version (R4) nor one of its own (R9) to be searched for. Keys share places, so a bound may be too
 * high, which costs a look; it is never too low: every command that lays versions notes them before
 * it is proposed, while their keys are latched. Thread-safe.
 */
public final class RecentWrites {
  private static final int PLACES = 512;

  private final AtomicLongArray newest = new AtomicLongArray(PLACES);

  private final AtomicReference<@Nullable ChangeLog> log = new AtomicReference<>();
  private final ReentrantLock opening = new ReentrantLock();

  /** {@code before}: no version is above it when the tenure begins. */
  public RecentWrites(Timestamp before) {
    raiseAll(before);
  }

  /** Versions of other ranges came in. */
  public void raiseAll(Timestamp to) {
    for (int i = 0; i < PLACES; i++) {
      newest.accumulateAndGet(i, to.value(), Math::max);
    }
    ChangeLog open = log.get();
    if (open != null) {
      open.missesUpTo(to);
    }
  }

  /** Versions of the keys are laid at or below {@code at}. */
  public void note(List<Key> keys, Timestamp at) {
    for (Key key : keys) {
      newest.accumulateAndGet(place(key), at.value(), Math::max);
    }
    ChangeLog open = log.get();
    if (open != null && !open.isClosed() && !keys.isEmpty()) {
      open.add(keys, at);
    }
  }

  /** The batch writes or removes intents. */
  void noteIntents(WriteBatch batch) {
    ChangeLog open = log.get();
    if (open != null) {
      open.intents().touch(batch);
    }
  }

  /** No version of the range is newer. */
  public Timestamp newest() {
    long max = 0;
    for (int i = 0; i < PLACES; i++) {
      max = Math.max(max, newest.get(i));
    }
    return new Timestamp(max);
  }

  /**
   * The log of written keys, if there is one; with {@code follower}, it is opened and kept open.
   */
  public @Nullable ChangeLog log(@Nullable ChangeLogs follower) {
    opening.lock();
    try {
      ChangeLog open = log.get();
      if (follower == null) {
        return open;
      }
      if (open == null || open.isClosed()) {
        open = follower.open();
        // In this order: a write that misses the log has raised its place before.
        log.set(open);
        open.missesUpTo(newest());
      }
      follower.noteRead(open);
      return open;
    } finally {
      opening.unlock();
    }
  }

  /** True: every version of the key lies below {@code at}. */
  public boolean isUnwrittenSince(Key key, Timestamp at) {
    return newest.get(place(key)) < at.value();
  }

  private static int place(Key key) {
    int hash = key.hashCode() * 0x9E3779B9;
    return (hash >>> 16) % PLACES;
  }
}
