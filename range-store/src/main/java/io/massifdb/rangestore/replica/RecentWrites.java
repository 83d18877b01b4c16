package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Timestamp;
import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * An upper bound of the newest version of each key, known without a look into the engine: most rows
 * that a transaction writes were not written since it began, and then there is neither a newer
 * version (R4) nor one of its own (R9) to be searched for. Keys share places, so a bound may be too
 * high, which costs a look; it is never too low: every command that lays versions notes them before
 * it is proposed, while their keys are latched. Thread-safe.
 */
final class RecentWrites {
  private static final int PLACES = 512;

  private final AtomicLongArray newest = new AtomicLongArray(PLACES);

  /** {@code before}: no version is above it when the tenure begins. */
  RecentWrites(Timestamp before) {
    raiseAll(before);
  }

  /** Versions of other ranges came in. */
  void raiseAll(Timestamp to) {
    for (int i = 0; i < PLACES; i++) {
      newest.accumulateAndGet(i, to.value(), Math::max);
    }
  }

  /** Versions of the keys are laid at or below {@code at}. */
  void note(List<Key> keys, Timestamp at) {
    for (Key key : keys) {
      newest.accumulateAndGet(place(key), at.value(), Math::max);
    }
  }

  /** True: every version of the key lies below {@code at}. */
  boolean isUnwrittenSince(Key key, Timestamp at) {
    return newest.get(place(key)) < at.value();
  }

  private static int place(Key key) {
    int hash = key.hashCode() * 0x9E3779B9;
    return (hash >>> 16) % PLACES;
  }
}
