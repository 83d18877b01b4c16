package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.txnlayer.CommitResult;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.PointWriteResult;
import io.massifdb.txnlayer.RequestCost;
import io.massifdb.txnlayer.TableMirrors;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.TransactionChecks;
import io.massifdb.txnlayer.TransactionErasures;
import io.massifdb.txnlayer.TransactionReads;
import io.massifdb.txnlayer.TransactionStatements;
import io.massifdb.txnlayer.TransactionToken;
import io.massifdb.txnlayer.TransactionWatcher;
import io.massifdb.txnlayer.TransactionWrites;
import io.massifdb.txnlayer.mirror.LocalMirrors;
import io.massifdb.txnlayer.oracle.SpareIds;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Implements [Transaction]. Writes stay in a buffer until the commit, and reads merge that buffer
/// over the ranges' data.
///
/// This class creates the owners of the transaction's state, which the package's comment lists, and
/// hands each collaborator those that it needs.
final class BufferedTransaction implements Transaction {
  private final TransactionContext context;
  private final Timestamps timestamps;
  private final WriteSet writes;
  private final MirrorReads mirrors;
  private final MergedReads reader;
  private final BufferedWrites writer;
  private final Eraser eraser;
  private final StatementControl control;
  private final ConstraintChecks checks;
  private final Ending ending;

  /// @param spares null unless ranges should draw the snapshots
  BufferedTransaction(
      TransactionContext context, @Nullable SpareIds spares, @Nullable LocalMirrors localMirrors) {
    this.context = context;
    Steps steps = new Steps();
    Statements statements = new Statements(steps, context.lifecycle);
    timestamps = new Timestamps(context, statements, spares);
    writes = new WriteSet(context, statements, timestamps);
    ReadSet reads = new ReadSet(context, statements, steps, timestamps, writes);
    KnownRows known = new KnownRows(context, timestamps, writes);
    HeldLocks locks =
        new HeldLocks(context, statements, steps, timestamps, writes, reads.guards(), known);

    RangeDraws draws = new RangeDraws(context, timestamps, writes, locks);
    ReadAhead ahead = new ReadAhead(context, timestamps, writes, locks, known, draws);
    mirrors = new MirrorReads(context, timestamps, writes, reads, localMirrors);
    LockingGets gets = new LockingGets(context, locks, draws);
    Refresher refresher = new Refresher(context, writes, reads, locks, mirrors::vouchFor);
    SnapshotMover mover =
        new SnapshotMover(context, statements, timestamps, writes, reads, known, draws, refresher);
    SpeculativeLocks speculative =
        new SpeculativeLocks(context, statements, timestamps, writes, locks, ahead, mover);
    RowFollower.Source followers =
        (lock, policy, searched) ->
            new RowFollower(
                context,
                statements,
                timestamps,
                writes,
                gets,
                refresher,
                mover,
                lock,
                policy,
                searched);
    PointReads points =
        new PointReads(
            context,
            timestamps,
            writes,
            reads,
            locks,
            known,
            draws,
            new RowSources(context, writes, reads, known, locks, mirrors, speculative),
            ahead,
            gets,
            followers,
            mover,
            speculative);
    Committer committer =
        new Committer(
            context, statements, timestamps, writes, reads, locks, draws, gets, refresher);
    Supplier<Preparer> preparer =
        () -> new Preparer(context, timestamps, writes, reads, locks, gets, refresher);

    RangeScanCursor.Source scans =
        new RangeScanCursor.Source(
            context,
            statements,
            timestamps,
            writes,
            reads,
            locks,
            known,
            draws,
            followers,
            mover,
            speculative);
    reader =
        new MergedReads(
            context, statements, timestamps, writes, reads, ahead, mirrors, mover, scans, points);
    writer =
        new BufferedWrites(
            context, steps, timestamps, writes, reads, known, locks, mirrors, points);
    eraser = new Eraser(context, writes, reads, locks, writer);
    control =
        new StatementControl(
            context,
            statements,
            steps,
            timestamps,
            writes,
            reads,
            locks,
            ahead,
            mirrors,
            mover,
            speculative,
            points,
            writer);
    checks = new ConstraintChecks(timestamps, writes, reads, locks, mirrors, reader, control);
    ending =
        new Ending(
            context,
            statements,
            timestamps,
            writes,
            locks,
            draws,
            mirrors,
            speculative,
            committer,
            preparer,
            writer);
  }

  /// Returns a read-only transaction at a fixed snapshot, which knows no mirrors.
  ///
  /// @param home the gateway at which the id is registered
  static Transaction readerAt(Gateway gateway, NodeId home, TransactionId id, Timestamp snapshot) {
    BufferedTransaction reader =
        new BufferedTransaction(
            new TransactionContext(gateway, home, IsolationLevel.SERIALIZABLE, true), null, null);
    reader.timestamps.assume(id, snapshot);
    return reader;
  }

  @Override
  public TransactionReads reads() {
    return reader;
  }

  @Override
  public TransactionChecks checks() {
    return checks;
  }

  @Override
  public TransactionWrites writes() {
    return writer;
  }

  @Override
  public TransactionErasures erasures() {
    return eraser;
  }

  @Override
  public TransactionStatements statements() {
    return control;
  }

  @Override
  public TableMirrors mirrors() {
    return mirrors;
  }

  @Override
  public TransactionId id() {
    return timestamps.id();
  }

  @Override
  public Timestamp readTimestamp() {
    return timestamps.read();
  }

  @Override
  public Optional<TransactionToken> token() {
    Key anchor = writes.anchor();
    TransactionId id = timestamps.idIfBegun();
    return anchor == null || id == null
        ? Optional.empty()
        : Optional.of(new TransactionToken(id, anchor));
  }

  @Override
  public IsolationLevel isolation() {
    return context.isolation.level();
  }

  @Override
  public boolean isReadOnly() {
    return context.readOnly;
  }

  @Override
  public boolean hasDistantNodes() {
    return context.gateway.sender().hasDistantNodes();
  }

  @Override
  public void setLockTimeout(Duration timeout) {
    context.setLockTimeout(timeout);
  }

  @Override
  public Duration lockTimeout() {
    return context.lockTimeout();
  }

  @Override
  public void limitTo(Supplier<Timestamp> limit) {
    timestamps.limitTo(limit);
  }

  @Override
  public void beginPatiently() {
    timestamps.beginPatiently();
  }

  @Override
  public void observe(@Nullable Consumer<RequestCost> observer) {
    context.observe(timestamps.id(), observer);
  }

  @Override
  public void watch(TransactionWatcher watcher) {
    context.watch(watcher);
    TransactionId id = timestamps.idIfBegun();
    if (id != null) {
      watcher.begun(id);
    }
  }

  @Override
  public CommitResult commit() {
    return ending.commit();
  }

  @Override
  public void prepare(Function<TransactionToken, KeyValue> listing) {
    ending.prepare(listing);
  }

  @Override
  public PointWriteResult writeAndCommit(Key key, byte[] program) {
    return ending.writeAndCommit(key, program);
  }

  @Override
  public void rollback() {
    ending.rollback();
  }

  @Override
  public void cancel() {
    context.cancellation.cancel();
  }

  @Override
  public void clearCancel() {
    context.cancellation.clear();
  }

  @Override
  public String toString() {
    TransactionId id = timestamps.idIfBegun();
    return id == null ? "transaction without a begin" : id.toString();
  }
}
