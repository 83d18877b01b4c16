package io.massifdb.rangestore.versions;

import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;

/// Tracks where a range's large commands have left tombstones in the engine, so that the store can
/// compact them away. Thread-safe.
public final class TombstoneStretches {
  /// The deletions of smaller commands are scattered, and would only widen a stretch.
  private static final int COMMAND_TOMBSTONES_MIN = 100;

  /// A command of this size counts with fewer deletions too, since it moves large values or runs.
  private static final int LARGE_COMMAND_BYTES = 64 << 10;

  /// The entries for which a range deletion counts. Garbage collection covers about so many by one.
  private static final int RANGE_TOMBSTONES = 16_384;

  private final ReentrantLock lock = new ReentrantLock();
  private final Map<Family, Stretch> growing = new EnumMap<>(Family.class);
  private final Map<Family, Stretch> atLastLook = new EnumMap<>(Family.class);

  /// The engine keys from `first` to `last`, inclusive, hold this many tombstones.
  ///
  /// @param bytes the size of the commands that wrote them
  public record Stretch(Family family, byte[] first, byte[] last, long tombstones, long bytes) {
    private Stretch plus(Stretch other) {
      return new Stretch(
          family,
          Arrays.compareUnsigned(first, other.first) <= 0 ? first : other.first,
          Arrays.compareUnsigned(last, other.last) >= 0 ? last : other.last,
          tombstones + other.tombstones,
          bytes + other.bytes);
    }

    private Stretch withBytes(long written) {
      return new Stretch(family, first, last, tombstones, written);
    }
  }

  void follow(WriteBatch writes) {
    boolean isLarge = writes.sizeBytes() >= LARGE_COMMAND_BYTES;
    if (writes.count() < COMMAND_TOMBSTONES_MIN && !isLarge) {
      return;
    }
    Map<Family, Stretch> added = new EnumMap<>(Family.class);
    writes.forEachEntry((family, key, value) -> {
      if (value == null && family != Family.META) {
        byte[] deleted = WriteBatch.bytesOf(key);
        added.merge(family, new Stretch(family, deleted, deleted, 1, 0), Stretch::plus);
      }
    });
    lock.lock();
    try {
      for (Stretch stretch : added.values()) {
        if (stretch.tombstones >= COMMAND_TOMBSTONES_MIN || isLarge) {
          long share = writes.sizeBytes() / added.size();
          growing.merge(stretch.family, stretch.withBytes(share), Stretch::plus);
        }
      }
    } finally {
      lock.unlock();
    }
  }

  void followRangeDeletion(Family family, byte[] from, byte[] to) {
    lock.lock();
    try {
      growing.merge(family, new Stretch(family, from, to, RANGE_TOMBSTONES, 0), Stretch::plus);
    } finally {
      lock.unlock();
    }
  }

  /// Returns the size of the commands whose stretches have not been taken.
  public long bytes() {
    lock.lock();
    try {
      return growing.values().stream().mapToLong(Stretch::bytes).sum();
    } finally {
      lock.unlock();
    }
  }

  /// Removes and returns all stretches, also those that still grow.
  public List<Stretch> takeAll() {
    lock.lock();
    try {
      List<Stretch> all = List.copyOf(growing.values());
      growing.clear();
      return all;
    } finally {
      lock.unlock();
    }
  }

  /// Removes and returns the stretches that have not grown since the last call.
  public List<Stretch> takeSettled() {
    lock.lock();
    try {
      List<Stretch> settled = new ArrayList<>();
      for (Stretch stretch : atLastLook.values()) {
        if (growing.remove(stretch.family, stretch)) {
          settled.add(stretch);
        }
      }
      atLastLook.clear();
      atLastLook.putAll(growing);
      return settled;
    } finally {
      lock.unlock();
    }
  }
}
