package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.txnlayer.EnclosingStatement;
import io.massifdb.txnlayer.Savepoint;
import io.massifdb.txnlayer.StatementView;
import io.massifdb.txnlayer.TransactionStatements;
import io.massifdb.txnlayer.speculation.Speculation;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Takes the owners of a transaction's state through the beginning, the end and the undoing of its
/// statements. Confined to the transaction's thread.
final class StatementControl implements TransactionStatements {
  private final TransactionContext context;
  private final Statements statements;
  private final Steps steps;
  private final Timestamps timestamps;
  private final WriteSet writes;
  private final ReadSet reads;
  private final HeldLocks locks;
  private final ReadAhead ahead;
  private final MirrorReads mirrors;
  private final SnapshotMover mover;
  private final SpeculativeLocks speculative;
  private final PointReads points;
  private final BufferedWrites writer;
  private @Nullable PredicateLocks predicates;
  private boolean hasSetSavepoint;

  StatementControl(
      TransactionContext context,
      Statements statements,
      Steps steps,
      Timestamps timestamps,
      WriteSet writes,
      ReadSet reads,
      HeldLocks locks,
      ReadAhead ahead,
      MirrorReads mirrors,
      SnapshotMover mover,
      SpeculativeLocks speculative,
      PointReads points,
      BufferedWrites writer) {
    this.context = context;
    this.statements = statements;
    this.steps = steps;
    this.timestamps = timestamps;
    this.writes = writes;
    this.reads = reads;
    this.locks = locks;
    this.ahead = ahead;
    this.mirrors = mirrors;
    this.mover = mover;
    this.speculative = speculative;
    this.points = points;
    this.writer = writer;
  }

  @Override
  public void begin() {
    context.failIfCancelled();
    writes.failIfDoomed();
    context.progress.step();
    statements.begin(writes.position(), writer.exist());
    reads.statementBegins();
    if (!ahead.statementBegins()) {
      timestamps.endSnapshot();
    }
  }

  @Override
  public void locksExplicitly() {
    statements.lockExplicitly();
  }

  @Override
  public void end() {
    locks.statementEnded();
  }

  @Override
  public void restart() {
    writer.truncate(statements.view().position());
    if (!context.isolation.renewsSnapshot() && statements.isFirst()) {
      // The client has seen nothing of this first statement, so it may take a new snapshot.
      forgetReads();
    } else if (context.isolation.validatesReads()) {
      reads.forgetOfStatement();
      mover.moveBetweenStatements();
    }
    reads.forgetGuardsSince(statements.firstStep());
    boolean explicit = statements.view().locksExplicitly();
    begin();
    if (explicit) {
      statements.lockExplicitly();
    }
  }

  private void forgetReads() {
    reads.forgetAll();
    timestamps.discardSnapshot();
  }

  @Override
  public boolean canRestartAll() {
    return !context.hasEnded()
        && !writes.hasFlushed()
        && !timestamps.isExported()
        && !context.isolation.renewsSnapshot();
  }

  @Override
  public void restartAll() {
    writer.truncate(0);
    statements.forgetAll();
    forgetReads();
    hasSetSavepoint = false;
  }

  @Override
  public void lockFirst(List<Key> keys, boolean speculatively) {
    for (Key key : keys) {
      if (speculatively) {
        speculative.hold(key);
      } else {
        var _ = points.getNewest(key, LockStrength.NO_KEY_EXCLUSIVE);
      }
    }
    timestamps.discardSnapshot();
  }

  @Override
  public boolean hasExplicitLocks() {
    return locks.areAnyExplicit();
  }

  @Override
  public <T extends @Nullable Object> T restartable(
      BooleanSupplier possible, Supplier<T> statement) {
    return statements.restartable(possible, statement);
  }

  @Override
  public StatementView suspend(boolean isLocking) {
    // A lock needs the newest version of its row, which a kept snapshot may not show.
    Timestamp snapshot = isLocking ? null : timestamps.read();
    Timestamp kept = context.isolation.renewsSnapshot() ? snapshot : null;
    return new SuspendedStatement(statements, writes, statements.suspend(kept, isLocking));
  }

  @Override
  public EnclosingStatement enclose() {
    writer.releaseHeld();
    speculative.allow(null);
    return statements.enclose(timestamps.snapshotToKeep());
  }

  @Override
  public <T> T speculating(Speculation speculation, Supplier<T> statement) {
    speculative.allow(speculation);
    try {
      return speculation.locksPredicates() ? predicates().around(statement) : statement.get();
    } finally {
      speculative.allow(null);
    }
  }

  private PredicateLocks predicates() {
    if (predicates == null) {
      predicates =
          new PredicateLocks(
              context,
              statements,
              timestamps,
              writes,
              reads,
              locks,
              speculative,
              read -> mirrors.vouchFor(read, read.validAt()));
    }
    return predicates;
  }

  @Override
  public Savepoint savepoint() {
    writer.releaseHeld();
    hasSetSavepoint = true;
    statements.mark(writes.position());
    return new Savepoint(writes.position(), steps.markUndoPoint());
  }

  @Override
  public boolean hasSetSavepoint() {
    return hasSetSavepoint;
  }

  @Override
  public void rollbackTo(Savepoint savepoint) {
    writer.truncate(savepoint.sequence());
    statements.unmarkAfter(savepoint.sequence());
    unlockSince(savepoint.step());
  }

  @Override
  public void unlockSince(Savepoint savepoint) {
    unlockSince(savepoint.step());
  }

  /// Releases the row locks and guards that were taken after the step.
  void unlockSince(long step) {
    reads.forgetGuardsSince(step);
    locks.releaseSince(steps.undoableTo(step));
  }

  @Override
  public void release(Savepoint savepoint) {
    statements.unmark(savepoint.sequence());
  }
}
