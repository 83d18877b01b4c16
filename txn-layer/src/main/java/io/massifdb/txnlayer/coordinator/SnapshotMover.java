package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.txnlayer.DeadlockException;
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
  private static final String CONFLICT = "could not serialize access due to concurrent update";
  private static final int BROUGHT_MAX = 64;

  /// How many earlier read spans a locking read may carry for the range to validate.
  private static final int OFFERED_MAX = 16;

  private final TransactionContext context;
  private final Statements statements;
  private final Timestamps timestamps;
  private final WriteSet writes;
  private final ReadSet reads;
  private final KnownRows known;
  private final RangeDraws draws;
  private final Refresher refresher;

  SnapshotMover(
      TransactionContext context,
      Statements statements,
      Timestamps timestamps,
      WriteSet writes,
      ReadSet reads,
      KnownRows known,
      RangeDraws draws,
      Refresher refresher) {
    this.context = context;
    this.statements = statements;
    this.timestamps = timestamps;
    this.writes = writes;
    this.reads = reads;
    this.known = known;
    this.draws = draws;
    this.refresher = refresher;
  }

  /// Advances the read timestamp, or throws if the transaction or statement must be retried.
  void move() {
    move(List.of(), LockStrength.NONE);
  }

  /// Like [#move()]. It may also fetch the given keys, which are locked, into [KnownRows].
  void move(List<Key> locked, LockStrength lock) {
    if (context.isolation.validatesReads()) {
      refreshAndMove(locked, lock);
    } else if (context.isolation.keepsSnapshot()) {
      // The first committer wins, unless nothing has been read yet.
      if (statements.anyHasRead()) {
        throw conflict();
      }
      timestamps.moveTo(timestamps.allocate());
    } else if (timestamps.readsPresent()) {
      timestamps.advancePresent();
    } else if (statements.runningHasRead() || timestamps.isKept()) {
      throw conflict();
    } else {
      timestamps.moveTo(timestamps.allocate());
    }
  }

  private void refreshAndMove(List<Key> locked, LockStrength lock) {
    if (timestamps.isExported()) {
      throw conflict();
    }
    Timestamp fresh = timestamps.allocate();
    List<Key> wanted = writes.hasFlushed() || locked.size() > BROUGHT_MAX ? List.of() : locked;
    Map<Key, byte @Nullable []> rows = new TreeMap<>();
    if (!refresher.refreshAndRead(fresh, wanted, rows)) {
      throw conflict();
    }
    moveValidated(fresh);
    wanted.stream()
        .filter(rows::containsKey)
        .forEach(key -> known.keepLocked(key, rows.get(key), lock, fresh));
  }

  /// Like [#move()] at SERIALIZABLE, after the running statement's reads were forgotten.
  void moveBetweenStatements() {
    Timestamp fresh = timestamps.allocate();
    if (timestamps.isExported() || !refresher.refresh(fresh, context.cancellation)) {
      throw new TransactionRetryException(CONFLICT, Origin.CHANGE);
    }
    moveValidated(fresh);
  }

  /// Returns the header for a locking read of the key. If the key's range can validate all earlier
  /// reads by itself, the header allows it to advance the read timestamp.
  ///
  /// @param opensSnapshot whether nothing but this read has used the read timestamp
  TransactionHeader offerMove(TransactionHeader header, Key key, boolean opensSnapshot) {
    if (writes.isBuffered(key)) {
      return header;
    }
    if (opensSnapshot && mayBeginLater(key)) {
      return header.withEarlierReads(List.of());
    }
    if (!hasFewReadSpans()) {
      return header;
    }
    RangeLocation range = context.gateway.sender().cache().find(key);
    List<KeySpan> spans = new ArrayList<>();
    for (ReadSpans.ReadSpan read : reads.validatedSpans()) {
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
    return (context.isolation.renewsSnapshot()
            || (context.isolation.keepsSnapshot() && !statements.anyHasRead()))
        && !timestamps.readsPresent()
        && !writes.hasFlushed()
        && context.gateway.sender().leaseholderDistanceNanos(key) >= RangeSender.DISTANT_NANOS;
  }

  private boolean hasFewReadSpans() {
    return context.isolation.validatesReads()
        && !context.readOnly
        && !timestamps.isExported()
        && !timestamps.isOverridden()
        && !writes.hasFlushed()
        && reads.fitsInSpans(OFFERED_MAX);
  }

  /// Adopts the timestamp at which the range has validated the reads of [#offerMove].
  void movedByRange(Timestamp fresh) {
    if (context.isolation.validatesReads()) {
      reads.allValidAt(fresh);
      known.validatedAt(fresh);
    }
    timestamps.moveTo(fresh);
  }

  /// Returns whether the range of a distant key should draw the new timestamp and read the row
  /// there, although it cannot validate the earlier reads. The gateway then does that, at
  /// SERIALIZABLE by [#validateAt].
  boolean mayDrawAtRange(TransactionHeader header, Key key) {
    return header.earlierReads() == null
        && !header.needsSnapshot()
        && !context.readOnly
        && !timestamps.isExported()
        && !timestamps.isFixed()
        && !writes.hasFlushed()
        && context.gateway.sender().leaseholderDistanceNanos(key) >= RangeSender.DISTANT_NANOS
        && !draws.isOracleNearer(key)
        && !writes.isBuffered(key);
  }

  /// Like [#move()] at SERIALIZABLE, to a timestamp that a range has drawn.
  void validateAt(Timestamp fresh) {
    if (!refresher.refresh(fresh, context.cancellation)) {
      throw conflict();
    }
    moveValidated(fresh);
  }

  /// Tries to advance the read timestamp for a plain read, which can do without. Returns false if
  /// it must stay.
  boolean tryMove() {
    if (timestamps.isExported()
        || (!context.isolation.validatesReads() && statements.anyHasRead())) {
      return false;
    }
    Timestamp fresh = timestamps.allocate();
    try {
      if (!fresh.isBefore(timestamps.limit()) || !refresher.refresh(fresh, context.cancellation)) {
        return false;
      }
    } catch (DeadlockException _) {
      return false; // the refresh stopped waiting for an intent
    }
    moveValidated(fresh);
    return true;
  }

  private void moveValidated(Timestamp fresh) {
    known.validatedAt(fresh);
    timestamps.moveTo(fresh);
  }

  /// A statement is retried while it keeps its lock. A new transaction would have to queue again,
  /// perhaps for ever. After earlier statements that can help only if the change may have been in
  /// this one's reads.
  TransactionException conflict() {
    return statements.isFirst()
            || context.isolation.renewsSnapshot()
            || (context.isolation.validatesReads()
                && statements.runningHasRead()
                && !timestamps.isExported()
                && statements.mayRestartAlone())
        ? new StatementRetryException(CONFLICT)
        : new TransactionRetryException(CONFLICT, Origin.CHANGE);
  }
}
