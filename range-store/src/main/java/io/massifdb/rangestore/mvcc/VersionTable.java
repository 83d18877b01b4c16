package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.rangestore.versions.Version;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// The memory that the [NewestVersions] of a store's ranges share: a set-associative hash table
/// with second-chance eviction. An entry is one array, so that the garbage collector has little to
/// trace and a hit changes no reference. Safe for all threads.
final class VersionTable {
  private static final int SEGMENTS_MAX = 64;
  private static final int SEGMENT_BYTES_MIN = 64 << 10;
  private static final int WAYS = 4;
  private static final int ENTRY_BYTES_USUAL = 128;
  private static final int ENTRY_BYTES_MAX = 8 << 10;

  /// A reference, a hash and a flag.
  private static final int SLOT_BYTES = 13;

  /// Last-write ticks are kept per stripe of keys, not per key.
  private static final int STRIPES = 64;

  private final Segment[] segments;
  private final AtomicLong ticks = new AtomicLong();

  VersionTable(long bytesMax) {
    segments = new Segment[Math.clamp(bytesMax / SEGMENT_BYTES_MIN, 1, SEGMENTS_MAX)];
    Arrays.setAll(segments, _ -> new Segment(bytesMax / segments.length));
  }

  /// A number above all that [#now] has returned.
  long tick() {
    return ticks.incrementAndGet();
  }

  long now() {
    return ticks.get();
  }

  long bytes() {
    return Arrays.stream(segments).mapToLong(segment -> segment.bytes).sum();
  }

  byte @Nullable [] find(long generation, Key key) {
    long hash = KeyHash.of(key);
    Segment segment = lock(hash);
    try {
      int slot = segment.slotOf(generation, key, (int) hash);
      if (slot < 0) {
        return null;
      }
      segment.used[slot] = true;
      return segment.entries[slot];
    } finally {
      segment.lock.unlock();
    }
  }

  /// Keeps what a reader found in the engine, unless the key was written after `since`.
  void fill(long generation, Key key, @Nullable Version newest, long since) {
    byte[] value = newest == null ? null : newest.value();
    if (key.length() + (value == null ? 0 : value.length) > ENTRY_BYTES_MAX) {
      return;
    }
    byte[] entry = VersionEntry.of(generation, key, newest);
    long hash = KeyHash.of(key);
    Segment segment = lock(hash);
    try {
      if (segment.writtenAt[stripe(hash)] <= since
          && segment.slotOf(generation, key, (int) hash) < 0) {
        segment.add(entry, (int) hash);
      }
    } finally {
      segment.lock.unlock();
    }
  }

  /// Records that the engine added or removed a version. Only a key that is already cached gets the
  /// new version.
  ///
  /// @param stored the version's value in the engine; null if it was removed
  void written(long generation, Key key, Timestamp at, @Nullable ByteBuffer stored, long tick) {
    long hash = KeyHash.of(key);
    Segment segment = lock(hash);
    try {
      segment.writtenAt[stripe(hash)] = Math.max(segment.writtenAt[stripe(hash)], tick);
      int slot = segment.slotOf(generation, key, (int) hash);
      byte[] entry = slot < 0 ? null : segment.entries[slot];
      // The deletion that an erasure stands for goes with the older value beneath it.
      if (entry != null
          && (!VersionEntry.isNewerThan(entry, at)
              || (stored == null && VersionEntry.isDeletion(entry)))) {
        boolean keeps = stored != null && key.length() + stored.remaining() <= ENTRY_BYTES_MAX;
        segment.set(
            slot, keeps && stored != null ? VersionEntry.of(generation, key, at, stored) : null);
        segment.evict();
      }
    } finally {
      segment.lock.unlock();
    }
  }

  private Segment lock(long hash) {
    Segment segment = segments[(int) (hash >>> 48) % segments.length];
    segment.lock.lock();
    return segment;
  }

  private static int stripe(long hash) {
    return (int) (hash >>> 32) & (STRIPES - 1);
  }

  /// Guarded by its lock. Its slots are allocated with the first entry.
  private static final class Segment {
    final ReentrantLock lock = new ReentrantLock();
    final long[] writtenAt = new long[STRIPES];
    private final long bytesMax;
    byte[] @Nullable [] entries = new byte[0][];
    boolean[] used = {};
    private int[] hashes = {};
    long bytes;
    private int hand;

    Segment(long bytesMax) {
      this.bytesMax = bytesMax;
    }

    int slotOf(long generation, Key key, int hash) {
      if (entries.length == 0) {
        return -1;
      }
      int first = firstSlot(hash);
      for (int slot = first; slot < first + WAYS; slot++) {
        byte[] entry = hashes[slot] == hash ? entries[slot] : null;
        if (entry != null && VersionEntry.isOf(entry, generation, key)) {
          return slot;
        }
      }
      return -1;
    }

    private int firstSlot(int hash) {
      return (hash >>> 1) % (entries.length / WAYS) * WAYS;
    }

    void add(byte[] entry, int hash) {
      if (entries.length == 0 && !allocate()) {
        return;
      }
      int slot = victim(hash);
      set(slot, entry);
      hashes[slot] = hash;
      used[slot] = false;
      evict();
    }

    private boolean allocate() {
      int slots = Math.clamp(bytesMax / ENTRY_BYTES_USUAL / WAYS, 0, 1 << 20) * WAYS;
      entries = new byte[slots][];
      used = new boolean[slots];
      hashes = new int[slots];
      bytes = (long) slots * SLOT_BYTES;
      return slots > 0;
    }

    private int victim(int hash) {
      int first = firstSlot(hash);
      for (int slot = first; slot < first + WAYS; slot++) {
        if (entries[slot] == null) {
          return slot;
        }
      }
      for (int way = hash >>> 8; ; way++) {
        int slot = first + way % WAYS;
        if (!used[slot]) {
          return slot;
        }
        used[slot] = false;
      }
    }

    void set(int slot, byte @Nullable [] entry) {
      bytes += VersionEntry.heapBytes(entry) - VersionEntry.heapBytes(entries[slot]);
      entries[slot] = entry;
    }

    void evict() {
      while (bytes > bytesMax) {
        hand = (hand + 1) % entries.length;
        if (!used[hand]) {
          set(hand, null);
        }
        used[hand] = false;
      }
    }
  }
}
