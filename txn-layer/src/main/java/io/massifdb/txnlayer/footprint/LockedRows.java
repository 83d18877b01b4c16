package io.massifdb.txnlayer.footprint;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Timestamp;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Rows that were read with a lock, as the ranges hold them: SELECT FOR UPDATE is mostly followed by
 * an UPDATE of the same row, which needs no second round to read and lock it. While S stays, the
 * ranges would answer the same again: what is at or below S does not change once it was read (R3).
 * A lock that was lost meanwhile is not noticed here, as it is not between two rounds either: the
 * read is a guard and the commit validates it (R12). Keys without a row are kept too: an insert
 * after it needs no look of its own. Confined to the transaction's thread.
 */
public final class LockedRows {
  private static final long BYTES_MAX = 1 << 20;
  private static final int ROW_BYTES = 128;

  /** {@code value} is null where no row was. */
  public record Row(byte @Nullable [] value, LockStrength lock) {}

  private final Map<Key, Row> rows = new HashMap<>();
  private Timestamp readAt = Timestamp.ZERO;
  private long bytes;

  /** Beyond a limit rows are not kept: they are read again. */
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

  /** What was read at S, if it is locked at least that strongly. */
  public @Nullable Row find(Key key, LockStrength lock, Timestamp snapshot) {
    Row row = snapshot.equals(readAt) ? rows.get(key) : null;
    return row == null || row.lock.compareTo(lock) < 0 ? null : row;
  }

  /** The transaction's own writes may lie over the row from now on. */
  public void forget(Key key) {
    rows.remove(key);
  }

  /** Everything that was read was found valid there: these rows too. */
  public void moveTo(Timestamp snapshot) {
    readAt = snapshot;
  }

  public boolean isEmpty() {
    return rows.isEmpty();
  }
}
