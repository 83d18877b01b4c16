package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// Caches the newest version, or its absence, for the keys that a replica has looked up recently.
///
/// Three rules keep the entries correct. The applier calls [#applied] after the engine holds a
/// command and before its latches are released, so a reader under latches never sees a stale entry.
/// A reader calls [#begin] before it reads the engine, and its result is not cached if the key was
/// written since. When the replica's data changes in any other way, [#forget] starts a new
/// generation, which ignores older entries.
///
/// Written by the applier, and read and filled by all threads.
public final class NewestVersions {
  private final VersionTable table;
  private final AbsentKeys absent;
  private volatile long generation;

  /// A replica that has never served a read has nothing to keep up to date.
  private volatile boolean isUsed;

  NewestVersions(VersionTable table, AbsentKeys absent) {
    this.absent = absent;
    this.table = table;
    this.generation = table.tick();
  }

  /// Drops all entries. Called after a snapshot, an ingested file or a cleared span, and before a
  /// merge exposes its new keys.
  public void forget() {
    absent.forget();
    generation = table.tick();
  }

  /// Called once the engine holds the batch.
  public void applied(WriteBatch batch) {
    if (!isUsed) {
      return;
    }
    long tick = table.tick();
    batch.forEachEntry((family, key, value) -> {
      // A version that is put into HISTORY comes from DATA.
      if (family == Family.DATA || (family == Family.HISTORY && value == null)) {
        written(key, value, tick);
      }
    });
  }

  private void written(ByteBuffer engineKey, @Nullable ByteBuffer value, long tick) {
    Key key = VersionKey.keyOf(engineKey);
    if (value != null) {
      absent.written(key);
    }
    table.written(generation, key, VersionKey.timestampOf(engineKey), value, tick);
  }

  /// Returns the token that [#keep] needs.
  long begin() {
    if (!isUsed) {
      isUsed = true;
    }
    return table.now();
  }

  /// A [VersionEntry]; null when the engine must be asked.
  byte @Nullable [] find(Key key) {
    return table.find(generation, key);
  }

  AbsentKeys absent() {
    return absent;
  }

  void keep(Key key, @Nullable Version newest, long begun) {
    long present = generation;
    if (present <= begun) {
      table.fill(present, key, newest, begun);
    }
  }
}
