package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.encoding.ByteSink;
import io.massifdb.rangestore.encoding.ByteSource;
import io.massifdb.rangestore.intents.IntentIndex;
import io.massifdb.rangestore.versions.DeadVersions;
import io.massifdb.rangestore.versions.Version;
import io.massifdb.rangestore.versions.VersionKey;
import java.util.List;
import java.util.Objects;

/// Moves the [DeadVersions] of some rows from DATA to HISTORY.
///
/// A row's versions move oldest first. So those in HISTORY are always older than those in DATA, and
/// no deletion leaves DATA before the versions that it hides.
///
/// What happens to a row depends on that row alone. A replica that applies the move again after a
/// crash may lack the rows of a span that is cleared later, because the engine drops their files at
/// once. A limit for the whole move would then end it at another row than on the other replicas.
///
/// @param versionsPerRow how many versions of each row move at most
public record VersionMove(KeySpan rows, Timestamp horizon, int versionsPerRow)
    implements DerivedWrites {
  static final int KIND = 3;

  @Override
  public void encode(ByteSink into) {
    into.u8(KIND).span(rows).i64(horizon.value()).varint(versionsPerRow);
  }

  /// Decodes what follows the kind.
  static VersionMove decode(ByteSource source) {
    return new VersionMove(source.span(), source.timestamp(), source.varint());
  }

  @Override
  public void addTo(WriteBatch into, EngineReader engine, IntentIndex intents) {
    addTo(into, engine);
  }

  /// @param engine no version of the rows may leave it during the call
  public void addTo(WriteBatch into, EngineReader engine) {
    try (EngineIterator data =
        engine.iterator(
            Family.DATA, VersionKey.lowerBound(rows.start()), VersionKey.upperBound(rows.end()))) {
      data.seekToFirst();
      while (data.isValid()) {
        byte[] newest = data.key();
        Key row = VersionKey.keyOf(newest);
        List<DeadVersions.Entry> dead = DeadVersions.read(data, row, newest, horizon).oldestFirst();
        int moved = rows.contains(row) ? Math.min(dead.size(), versionsPerRow) : 0;
        if (moved > 0 && moved < dead.size() && dead.get(moved).isErased()) {
          moved++; // It would vanish with the value beneath it.
        }
        // Newest first is the order of the engine's keys, in which its memtable inserts much
        // faster.
        for (DeadVersions.Entry entry : dead.subList(0, moved).reversed()) {
          byte[] value =
              entry.value() != null ? entry.value() : engine.get(Family.DATA, entry.key());
          into.put(Family.HISTORY, entry.key(), Version.toStore(Objects.requireNonNull(value)));
          into.delete(Family.DATA, entry.key());
        }
      }
    }
  }
}
