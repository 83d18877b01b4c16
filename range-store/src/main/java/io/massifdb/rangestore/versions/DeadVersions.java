package io.massifdb.rangestore.versions;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.EngineIterator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The versions of one row that may leave DATA. If the row was last written at or below the
/// horizon, these are all but the newest, and that one too if it is a deletion.
///
/// Rows that are still being written stay, and so do rows with very many versions. A scan passes
/// such a row with one seek, but would have to step over every tombstone that a move leaves until
/// the engine compacts them. An erased row stays too, so that it is never written again.
///
/// Every replica applies a `VersionMove` by these rules, so they are part of the format.
///
/// @param visited how many entries the iterator read for the row
/// @param visitedBytes the size of their values
public record DeadVersions(List<Entry> oldestFirst, int visited, long visitedBytes) {
  static final int ROW_VERSIONS_MAX = 512;

  /// A larger value is read again when it moves, so that a row's versions fit in memory.
  private static final int KEPT_VALUE_BYTES_MAX = 1 << 10;

  /// @param value null if it was too large to keep
  public record Entry(byte[] key, byte @Nullable [] value, int bytes) {
    static Entry of(byte[] key, byte[] value) {
      return new Entry(
          key, value.length <= KEPT_VALUE_BYTES_MAX ? value : null, key.length + value.length);
    }

    public boolean isErased() {
      return value != null && Version.isErased(value);
    }
  }

  /// Given the row's newest engine key, this tells whether the row is deleted.
  public boolean includes(byte[] newest) {
    return !oldestFirst.isEmpty() && Arrays.equals(oldestFirst.getLast().key(), newest);
  }

  /// Reads the row at whose newest version the iterator stands, and leaves the iterator after it.
  public static DeadVersions read(EngineIterator data, Key row, byte[] newest, Timestamp horizon) {
    int visited = 1;
    long bytes = 0;
    if (!VersionKey.timestampOf(newest).isAfter(horizon)) {
      List<Entry> dead = new ArrayList<>();
      byte[] value = data.value();
      bytes += value.length;
      if (Version.isErased(value)) {
        passRow(data, row);
        return new DeadVersions(List.of(), visited, bytes);
      }
      if (Version.isDeletion(value)) {
        dead.add(Entry.of(newest, value));
      }
      while (dead.size() <= ROW_VERSIONS_MAX) {
        data.next();
        byte[] older = data.isValid() ? data.key() : null;
        if (older == null || !VersionKey.isVersionOf(row, older)) {
          return new DeadVersions(dead.reversed(), visited, bytes);
        }
        value = data.value();
        visited++;
        bytes += value.length;
        dead.add(Entry.of(older, value));
      }
    }
    passRow(data, row);
    return new DeadVersions(List.of(), visited, bytes);
  }

  private static void passRow(EngineIterator data, Key row) {
    for (int steps = 0; data.isValid() && VersionKey.isVersionOf(row, data.key()); steps++) {
      if (steps < VersionCursor.STEPS_MAX) {
        data.next();
      } else {
        data.seek(VersionKey.afterAllVersions(row));
      }
    }
  }
}
