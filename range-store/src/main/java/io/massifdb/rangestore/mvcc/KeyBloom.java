package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.rangestore.versions.AllVersions;
import io.massifdb.rangestore.versions.VersionCursor;
import io.massifdb.rangestore.versions.VersionKey;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/// A Bloom filter of the keys that have a version in a span. It is filled from the engine
/// incrementally in key order, and answers only for the part that it has reached. All bits of a key
/// are in one word. One thread at a time extends it; any thread may add and query.
final class KeyBloom {
  /// About one false positive in a hundred when it is full.
  private static final int KEYS_PER_WORD = 5;

  private static final int BITS_PER_KEY = 5;

  private final KeySpan span;
  private final AtomicLongArray words;
  private final AtomicLong keys = new AtomicLong();
  private volatile Key reached;

  KeyBloom(KeySpan span, long capacity) {
    this.span = span;
    words = new AtomicLongArray(Math.toIntExact(bytesFor(capacity) / Long.BYTES));
    reached = span.start();
  }

  static long bytesFor(long capacity) {
    return Math.ceilDiv(capacity, KEYS_PER_WORD) * Long.BYTES;
  }

  long bytes() {
    return (long) words.length() * Long.BYTES;
  }

  long capacity() {
    return (long) words.length() * KEYS_PER_WORD;
  }

  KeySpan span() {
    return span;
  }

  boolean isOverfull() {
    return keys.get() > capacity();
  }

  /// Whether the key certainly has no version.
  boolean excludes(Key key) {
    // `reached` is read first, because a key's bits are set before the filter reaches it.
    if (key.compareTo(reached) >= 0 || key.compareTo(span.start()) < 0) {
      return false;
    }
    long hash = KeyHash.of(key);
    long bits = bits(hash);
    return (words.get(word(hash)) & bits) != bits;
  }

  void add(Key key) {
    long hash = KeyHash.of(key);
    long bits = bits(hash);
    if ((words.get(word(hash)) & bits) != bits) {
      words.accumulateAndGet(word(hash), bits, (left, right) -> left | right);
      keys.incrementAndGet();
    }
  }

  /// Adds the next rows from the engine, visiting about `versions` versions.
  void extend(EngineReader engine, int versions) {
    if (reached.equals(span.end())) {
      return;
    }
    try (AllVersions all =
        AllVersions.open(
            engine, VersionKey.lowerBound(reached), VersionKey.upperBound(span.end()))) {
      Key row = null;
      int steps = 0;
      for (all.seekToFirst(); all.isValid(); steps++) {
        if (row != null && VersionKey.isVersionOf(row, all.key())) {
          all.seek(VersionKey.afterAllVersions(row));
          steps += VersionCursor.STEPS_MAX;
          continue;
        }
        row = VersionKey.keyOf(all.key());
        if (steps >= versions && span.contains(row)) {
          reached = row;
          return;
        }
        add(row);
        all.next();
      }
      reached = span.end();
    }
  }

  private int word(long hash) {
    return (int) (hash >>> 33) % words.length();
  }

  private static long bits(long hash) {
    long bits = 0;
    for (int i = 0; i < BITS_PER_KEY; i++) {
      bits |= 1L << (hash >>> (6 * i));
    }
    return bits;
  }
}
