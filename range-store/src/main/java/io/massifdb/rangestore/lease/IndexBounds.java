package io.massifdb.rangestore.lease;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.Timestamp;
import java.util.concurrent.atomic.AtomicLongArray;

/// An upper bound for the newest version in each index of a range. Indexes share slots, so a bound
/// may be too high. Thread-safe.
final class IndexBounds {
  private static final int SLOT_BITS = 7;

  private final AtomicLongArray newest = new AtomicLongArray(1 << SLOT_BITS);

  void raise(Key key, Timestamp to) {
    raiseSlot(slot(key), to);
  }

  void raiseSpan(KeySpan span, Timestamp to) {
    if (Keys.isWithinOneIndex(span)) {
      raise(span.start(), to);
      return;
    }
    for (int slot = 0; slot < newest.length(); slot++) {
      raiseSlot(slot, to);
    }
  }

  /// Whether every version in the span is certainly at or below `at`.
  boolean isAtOrBelow(KeySpan span, Timestamp at) {
    return newest.get(slot(span.start())) <= at.value() && Keys.isWithinOneIndex(span);
  }

  private void raiseSlot(int slot, Timestamp to) {
    // The versions of one command mostly share their index and their timestamp.
    if (newest.get(slot) < to.value()) {
      newest.accumulateAndGet(slot, to.value(), Math::max);
    }
  }

  private static int slot(Key key) {
    byte[] bytes = key.bytes();
    int hash = 0;
    for (int i = 0, end = Keys.indexPrefixLength(key); i < end; i++) {
      hash = 257 * hash + (bytes[i] & 0xFF);
    }
    return (hash * 0x9E3779B9) >>> (Integer.SIZE - SLOT_BITS);
  }
}
