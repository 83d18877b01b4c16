package io.massifdb.rangestore.services;

import io.massifdb.kvapi.DepartedRow;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.RowOutcome;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.rangestore.mvcc.MvccReader;
import io.massifdb.rangestore.versions.Version;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Remembers what recent writers reported about the rows that they deleted or moved. An entry
/// counts only together with a version by its writer, so it may be recorded before the commit is
/// decided. Entries are kept in one store's memory, and the oldest are evicted. Thread-safe.
public final class RowOutcomes {
  private static final long BYTES_MAX = 16 << 20;
  private static final int NOTE_BYTES = 160;

  private final ReentrantLock lock = new ReentrantLock();
  private final LinkedHashMap<Write, RowOutcome> notes = new LinkedHashMap<>();
  private long bytes;

  private record Write(Key key, TransactionId writer) {}

  public void note(Key key, TransactionId writer, RowOutcome outcome) {
    lock.lock();
    try {
      if (notes.putIfAbsent(new Write(key, writer), outcome) == null) {
        bytes += bytes(key, outcome);
      }
      while (bytes > BYTES_MAX) {
        Map.Entry<Write, RowOutcome> oldest = notes.pollFirstEntry();
        bytes -= bytes(oldest.getKey().key(), oldest.getValue());
      }
    } finally {
      lock.unlock();
    }
  }

  private static long bytes(Key key, RowOutcome outcome) {
    return (long) NOTE_BYTES
        + key.length()
        + (outcome instanceof RowOutcome.Moved(Key to) ? to.length() : 0);
  }

  /// Returns the first deletion or move of the key's row after the timestamp, or null.
  public @Nullable DepartedRow first(Key key, MvccReader reader, Timestamp after) {
    return reader.firstAfter(key, after, version -> by(key, version));
  }

  /// Null if the version holds the same row as the one before it.
  public @Nullable DepartedRow by(Key key, Version version) {
    RowOutcome outcome = find(new Write(key, version.writer()));
    return outcome == null && version.value() != null
        ? null
        : new DepartedRow(
            key, version.timestamp(), outcome == null ? RowOutcome.Gone.UNKNOWN : outcome);
  }

  private @Nullable RowOutcome find(Write write) {
    lock.lock();
    try {
      return notes.get(write);
    } finally {
      lock.unlock();
    }
  }
}
