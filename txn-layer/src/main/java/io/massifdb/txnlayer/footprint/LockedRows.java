package io.massifdb.txnlayer.footprint;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Timestamp;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Caches rows that were read with a lock, because SELECT FOR UPDATE is usually followed by an
/// UPDATE of the same row, which then needs no round trip. Absent keys are cached too, for a
/// following insert.
///
/// The cache is valid while the read timestamp stays, since data at or below it cannot change once
/// it was read (R3). A lost lock goes unnoticed here, but the read is a guard, which the commit
/// validates (R12). Confined to the transaction's thread.
public final class LockedRows {
  private static final long BYTES_MAX = 1 << 20;
  private static final int ROW_BYTES = 128;

  /// `value` is null if the key has no row.
  public record Row(byte @Nullable [] value, LockStrength lock) {}

  private final Map<Key, Row> rows = new HashMap<>();
  private Timestamp readAt = Timestamp.ZERO;
  private long bytes;

  /// Caches the row, unless the cache is full.
  public void keep(Key key, byte @Nullable [] value, LockStrength lock, Timestamp snapshot) {
    if (!snapshot.equals(readAt)) {
      rows.clear();
      bytes = 0;
      readAt = snapshot;
    }
    bytes += ROW_BYTES + key.length() + (value == null ? 0 : value.length);
    if (bytes <= BYTES_MAX) {
      rows.merge(key, new Row(value, lock), (old, now) -> old.lock.compareTo(lock) > 0 ? old : now);
    }
  }

  /// Returns the row as read at the snapshot, if it is locked at least that strongly.
  public @Nullable Row find(Key key, LockStrength lock, Timestamp snapshot) {
    Row row = snapshot.equals(readAt) ? rows.get(key) : null;
    return row == null || row.lock.compareTo(lock) < 0 ? null : row;
  }

  /// Evicts the row, which the transaction's own writes may cover from now on.
  public void forget(Key key) {
    rows.remove(key);
  }

  /// Keeps the cache valid after all reads were refreshed to the snapshot.
  public void moveTo(Timestamp snapshot) {
    readAt = snapshot;
  }

  public boolean isEmpty() {
    return rows.isEmpty();
  }
}
