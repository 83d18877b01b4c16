package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.RowOutcome;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.txnlayer.ConditionFailedException;
import io.massifdb.txnlayer.HeldWrites;
import io.massifdb.txnlayer.TransactionWrites;
import io.massifdb.txnlayer.footprint.WriteBuffer;
import org.jspecify.annotations.Nullable;

/// Admits a transaction's writes to its buffer, and tells the other owners of its state about them.
/// Confined to the transaction's thread.
final class BufferedWrites implements TransactionWrites {
  private final TransactionContext context;
  private final Steps steps;
  private final Timestamps timestamps;
  private final WriteSet writes;
  private final ReadSet reads;
  private final KnownRows known;
  private final HeldLocks locks;
  private final MirrorReads mirrors;
  private final PointReads points;
  private @Nullable HeldWrites heldWrites;

  BufferedWrites(
      TransactionContext context,
      Steps steps,
      Timestamps timestamps,
      WriteSet writes,
      ReadSet reads,
      KnownRows known,
      HeldLocks locks,
      MirrorReads mirrors,
      PointReads points) {
    this.context = context;
    this.steps = steps;
    this.timestamps = timestamps;
    this.writes = writes;
    this.reads = reads;
    this.known = known;
    this.locks = locks;
    this.mirrors = mirrors;
    this.points = points;
  }

  @Override
  public void put(Key key, byte[] value, @Nullable Timestamp readAt) {
    beforeWrite(key);
    mirrors.notePut(key);
    writes.admit(key, value);
    writes.put(key, value, reads.guards().handToWrite(key, readAt));
    writes.flushIfFull(locks);
  }

  @Override
  public void putRemoval(Key key) {
    beforeWrite(key);
    mirrors.notePut(key);
    writes.admitDeletion(key);
    writes.put(key, new byte[0], reads.guards().handToWrite(key, null));
    writes.flushIfFull(locks);
  }

  @Override
  public void insert(Key key, byte[] value) {
    beforeWrite(key);
    mirrors.notePut(key);
    writes.admit(key, value);
    WriteBuffer.Write own = writes.visible(key, Integer.MAX_VALUE);
    if (own == null) {
      if (known.isLockedAndAbsent(key)) {
        // If a row exists at the commit, the lock was lost. That is a conflict, not a duplicate
        // key.
        writes.put(key, value, reads.guards().handToWrite(key, timestamps.read()));
      } else {
        reads.guards().forget(key, steps.lastUndoPoint()); // the condition replaces the guard
        writes.insert(key, value);
      }
    } else {
      byte[] existing = own.value();
      if (existing != null) {
        throw new ConditionFailedException(key, existing);
      }
      writes.put(key, value, null); // this transaction deleted the row
    }
    writes.flushIfFull(locks);
  }

  @Override
  public void delete(Key key, @Nullable Timestamp readAt) {
    beforeWrite(key);
    writes.admitDeletion(key);
    WriteBuffer.Write own = writes.visible(key, Integer.MAX_VALUE);
    if (own != null && own.onlyIfAbsent()) {
      // The delete replaces an insert whose uniqueness condition has not been checked yet.
      byte[] existing = points.getIgnoringBuffer(key);
      if (existing != null) {
        throw new ConditionFailedException(key, existing);
      }
      writes.deleteChecked(key);
    } else {
      writes.put(key, null, reads.guards().handToWrite(key, readAt));
    }
    if (readAt != null) {
      writes.vacate(key, RowOutcome.Gone.DELETED);
    }
    writes.flushIfFull(locks);
  }

  @Override
  public void moved(Key from, RowOutcome outcome) {
    writes.vacate(from, outcome);
    writes.flushIfFull(locks);
  }

  void beforeWrite(Key key) {
    if (context.readOnly) {
      throw new AssertionError("a write in a read-only transaction");
    }
    if (context.hasEnded()) {
      throw new AssertionError("a write after the end");
    }
    writes.failIfDoomed();
    mirrors.noteWrite(key);
    context.watcher().writes(key);
    locks.changes(key);
  }

  @Override
  public void flush() {
    writes.flush(locks);
  }

  @Override
  public long bufferBytesMax() {
    return context.gateway.limits().bufferBytesMax();
  }

  @Override
  public void hold(@Nullable HeldWrites held) {
    heldWrites = held;
  }

  @Override
  public @Nullable HeldWrites held() {
    return heldWrites;
  }

  @Override
  public void releaseHeld() {
    HeldWrites held = heldWrites;
    if (held != null) {
      heldWrites = null;
      held.release();
    }
  }

  @Override
  public boolean exist() {
    return !writes.isEmpty();
  }

  /// Undoes the writes after the position, and drops those that are held.
  void truncate(int position) {
    heldWrites = null;
    writes.truncate(position);
  }
}
