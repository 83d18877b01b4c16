package io.massifdb.backup.archive;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Timestamp;
import org.jspecify.annotations.Nullable;

/// One version of a key.
///
/// @param value null for a deletion
public record DataEntry(Key key, Timestamp timestamp, byte @Nullable [] value) {
  /// The size limit of a key or a value, set above what the store accepts.
  static final int PART_BYTES_MAX = 64 << 20;

  public boolean isDeletion() {
    return value == null;
  }
}
