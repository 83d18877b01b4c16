package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.caches.VersionChange;
import io.massifdb.rangestore.encoding.LocalKeys;
import io.massifdb.rangestore.erasures.Erasure;
import io.massifdb.rangestore.versions.VersionKey;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a write batch does to committed versions and to the records of transactions. Moves to the
/// family HISTORY are left out.
final class BatchChanges implements WriteBatch.EntryVisitor {
  private final List<VersionChange> versions = new ArrayList<>();
  private final List<KeySpan> cleared = new ArrayList<>();
  private final List<Erasure> erasures = new ArrayList<>();
  private Timestamp recorded = Timestamp.ZERO;

  /// The engine key that was last put into HISTORY. Its removal from DATA completes the move.
  private @Nullable ByteBuffer moved;

  private BatchChanges() {}

  static BatchChanges of(WriteBatch batch) {
    BatchChanges changes = new BatchChanges();
    batch.forEachEntry(changes);
    return changes;
  }

  List<VersionChange> versions() {
    return versions;
  }

  List<KeySpan> cleared() {
    return cleared;
  }

  List<Erasure> erasures() {
    return erasures;
  }

  /// Returns the newest begin timestamp among the records that the batch stores, or ZERO.
  Timestamp recorded() {
    return recorded;
  }

  @Override
  public void entry(Family family, ByteBuffer key, @Nullable ByteBuffer value) {
    if (family == Family.META && value != null && LocalKeys.isErasure(key)) {
      erasures.add(Erasure.decode(WriteBatch.bytesOf(key), WriteBatch.bytesOf(value)));
    } else if (family == Family.META && value != null) {
      recorded = Timestamp.max(recorded, LocalKeys.beginIn(key));
    } else if (family == Family.HISTORY && value != null) {
      moved = key;
    } else if (family == Family.DATA && value == null && key.equals(moved)) {
      moved = null;
    } else if (family == Family.DATA || family == Family.HISTORY) {
      Key row = VersionKey.keyOf(key);
      // Garbage collection puts the survivors of a span back, which are no new versions.
      if (cleared.isEmpty() || !cleared.getLast().contains(row)) {
        versions.add(new VersionChange(row, VersionKey.timestampOf(key), value));
      }
    }
  }

  @Override
  public void deletedRange(Family family, byte[] from, byte[] to) {
    if (family == Family.DATA) {
      cleared.add(new KeySpan(VersionKey.firstAbove(from), new Key(to).prefixEnd()));
    }
  }
}
