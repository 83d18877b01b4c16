package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.txnlayer.DeadlockException;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.StatementRetryException;
import io.massifdb.txnlayer.TransactionException;
import io.massifdb.txnlayer.TransactionException.Origin;
import io.massifdb.txnlayer.TransactionRetryException;
import io.massifdb.txnlayer.footprint.ReadSpans;
import io.massifdb.txnlayer.routing.RangeLocation;
import io.massifdb.txnlayer.routing.RangeSender;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Advances the read timestamp when a lock is granted on a row with a newer version (F33). The
/// transaction keeps the lock, validates its earlier reads at a fresh timestamp, and continues
/// there. Otherwise every waiter on a hot row would restart and queue again.
final class SnapshotMover {
  private static final int BROUGHT_MAX = 64;

  /// How many earlier read spans a locking read may carry for the range to validate.
  private static final int OFFERED_MAX = 16;

  private final TransactionState state;
  private final Refresher refresher;

  SnapshotMover(TransactionState state, Refresher refresher) {
    this.state = state;
    this.refresher = refresher;
  }

  /// Advances the read timestamp, or throws if the transaction or statement must be retried.
  void move() {
    move(List.of(), LockStrength.NONE);
  }

  /// Like [#move()]. It may also fetch the given keys, which are locked, into [LockedRows].
  void move(List<Key> locked, LockStrength lock) {
    switch (state.isolation) {
      case SERIALIZABLE -> {
        if (state.exported) {
          throw conflict();
        }
        Timestamp fresh = state.allocateTimestamp();
        List<Key> wanted =
            state.writeThrough.hasBegun() || locked.size() > BROUGHT_MAX ? List.of() : locked;
        Map<Key, byte @Nullable []> rows = new TreeMap<>();
        if (!refresher.refreshAndRead(fresh, wanted, rows)) {
          throw conflict();
        }
        state.lockedRows.moveTo(fresh);
        state.moveSnapshot(fresh);
        wanted.stream()
            .filter(rows::containsKey)
            .forEach(key -> state.lockedRows.keep(key, rows.get(key), lock, fresh));
      }
      // The snapshot is fixed and the first committer wins, unless nothing has been read yet.
      case REPEATABLE_READ -> {
        if (state.hasRead) {
          throw conflict();
        }
        state.moveSnapshot(state.allocateTimestamp());
      }
      case READ_COMMITTED -> {
        if (state.readsPresent) {
          state.advancePresent();
        } else if (state.statementHasRead || state.keptSnapshot != null) {
          throw conflict();
        } else {
          state.moveSnapshot(state.allocateTimestamp());
        }
      }
    }
  }

  /// Returns the header for a locking read of the key. If the key's range can validate all earlier
  /// reads by itself, the header allows it to advance the read timestamp.
  ///
  /// @param opensSnapshot whether nothing but this read has used the read timestamp
  TransactionHeader offerMove(TransactionHeader header, Key key, boolean opensSnapshot) {
    if (state.buffer.visible(key, Integer.MAX_VALUE) != null) {
      return header;
    }
    if (opensSnapshot && mayBeginLater(key)) {
      return header.withEarlierReads(List.of());
    }
    if (!hasFewReadSpans()) {
      return header;
    }
    RangeLocation range = state.gateway.sender().cache().find(key);
    List<KeySpan> spans = new ArrayList<>();
    for (ReadSpans.ReadSpan read : state.validatedReads()) {
      if (range == null
          || !range.descriptor().span().contains(read.span())
          || !read.validAt().equals(header.readTimestamp())) {
        return header;
      }
      spans.add(read.span());
    }
    return header.withEarlierReads(spans);
  }

  /// Below SERIALIZABLE, a statement whose first read waits for a distant row may take its snapshot
  /// after the wait, as if it had begun then. The guards of earlier statements keep their
  /// timestamps.
  private boolean mayBeginLater(Key key) {
    return (state.isolation == IsolationLevel.READ_COMMITTED
            || (state.isolation == IsolationLevel.REPEATABLE_READ && !state.hasRead))
        && !state.readsPresent
        && !state.writeThrough.hasBegun()
        && state.gateway.sender().leaseholderDistanceNanos(key) >= RangeSender.DISTANT_NANOS;
  }

  private boolean hasFewReadSpans() {
    return state.isolation == IsolationLevel.SERIALIZABLE
        && !state.readOnly
        && !state.exported
        && !state.hasSnapshotOverride()
        && !state.writeThrough.hasBegun()
        && state.present.isEmpty()
        && state.partialReads.all().isEmpty()
        && state.reads.size() <= OFFERED_MAX;
  }

  /// Adopts the timestamp at which the range has validated the reads of [#offerMove].
  void movedByRange(Timestamp fresh) {
    if (state.isolation == IsolationLevel.SERIALIZABLE) {
      state.reads.allValidAt(fresh);
      state.guards.allValidAt(fresh);
      state.lockedRows.moveTo(fresh);
    }
    state.moveSnapshot(fresh);
  }

  /// Returns whether the range of a distant key should draw the new timestamp and read the row
  /// there, although it cannot validate the earlier reads. The gateway then does that, at
  /// SERIALIZABLE by [#validateAt].
  boolean mayDrawAtRange(TransactionHeader header, Key key) {
    return header.earlierReads() == null
        && !header.needsSnapshot()
        && !state.readOnly
        && !state.exported
        && !state.hasFixedSnapshot()
        && !state.writeThrough.hasBegun()
        && state.gateway.sender().leaseholderDistanceNanos(key) >= RangeSender.DISTANT_NANOS
        && !state.draws.isOracleNearer(key)
        && state.buffer.visible(key, Integer.MAX_VALUE) == null;
  }

  /// Like [#move()] at SERIALIZABLE, to a timestamp that a range has drawn.
  void validateAt(Timestamp fresh) {
    if (!refresher.refresh(fresh, state.cancellation)) {
      throw conflict();
    }
    state.lockedRows.moveTo(fresh);
    state.moveSnapshot(fresh);
  }

  /// Tries to advance the read timestamp for a plain read, which can do without. Returns false if
  /// it must stay.
  boolean tryMove() {
    if (state.exported || (state.isolation != IsolationLevel.SERIALIZABLE && state.hasRead)) {
      return false;
    }
    Timestamp fresh = state.allocateTimestamp();
    try {
      if (!fresh.isBefore(state.limit.get()) || !refresher.refresh(fresh, state.cancellation)) {
        return false;
      }
    } catch (DeadlockException _) {
      return false; // the refresh stopped waiting for an intent
    }
    state.lockedRows.moveTo(fresh);
    state.moveSnapshot(fresh);
    return true;
  }

  /// A first statement is retried while it keeps its lock. A new transaction would have to queue
  /// again, perhaps for ever.
  TransactionException conflict() {
    String message = "could not serialize access due to concurrent update";
    return state.inFirstStatement || state.isolation == IsolationLevel.READ_COMMITTED
        ? new StatementRetryException(message)
        : new TransactionRetryException(message, Origin.CHANGE);
  }
}
