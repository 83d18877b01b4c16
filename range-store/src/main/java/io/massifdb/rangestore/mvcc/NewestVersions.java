package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The newest versions of the keys that a replica has looked up lately, or that a key has none.
 *
 * <p>Three rules keep the entries true. The applier calls {@link #applied} after the engine holds a
 * command and before its latches are released, so a reader under latches meets no entry that lacks
 * a write. A reader calls {@link #begin} before it looks at the engine, and what it finds is not
 * kept if the key was written since. When the replica's keys change in any other way, {@link
 * #forget} begins a new generation, which sees no older entry.
 *
 * <p>Written by the applier, read and filled by all threads.
 */
public final class NewestVersions {
  private final VersionTable table;
  private final AbsentKeys absent;
  private volatile long generation;

  /** A replica that has never served a read has nothing to keep up to date. */
  private volatile boolean isUsed;

  NewestVersions(VersionTable table, AbsentKeys absent) {
    this.absent = absent;
    this.table = table;
    this.generation = table.tick();
  }

  /** After a snapshot, an ingested file or a cleared span; before a merge shows its new keys. */
  public void forget() {
    absent.forget();
    generation = table.tick();
  }

  /** The engine holds the batch now. */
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

  /** The mark that {@link #keep} needs. */
  long begin() {
    if (!isUsed) {
      isUsed = true;
    }
    return table.now();
  }

  /** A {@link VersionEntry}; null when the engine must be asked. */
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
