package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.txnlayer.CommitResult;
import io.massifdb.txnlayer.PointWriteResult;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.TransactionToken;
import io.massifdb.txnlayer.TransactionWatcher;
import java.util.function.Function;
import java.util.function.Supplier;

/// Ends a transaction in one of its four ways, which [Transaction] describes, and frees what it
/// holds. Confined to the transaction's thread.
final class Ending {
  private final TransactionContext context;
  private final Statements statements;
  private final Timestamps timestamps;
  private final WriteSet writes;
  private final HeldLocks locks;
  private final RangeDraws draws;
  private final MirrorReads mirrors;
  private final SpeculativeLocks speculative;
  private final Committer committer;
  private final Supplier<Preparer> preparer;
  private final BufferedWrites writer;
  private boolean committedAtOnce;

  Ending(
      TransactionContext context,
      Statements statements,
      Timestamps timestamps,
      WriteSet writes,
      HeldLocks locks,
      RangeDraws draws,
      MirrorReads mirrors,
      SpeculativeLocks speculative,
      Committer committer,
      Supplier<Preparer> preparer,
      BufferedWrites writer) {
    this.context = context;
    this.statements = statements;
    this.timestamps = timestamps;
    this.writes = writes;
    this.locks = locks;
    this.draws = draws;
    this.mirrors = mirrors;
    this.speculative = speculative;
    this.committer = committer;
    this.preparer = preparer;
    this.writer = writer;
  }

  CommitResult commit() {
    if (committedAtOnce) {
      committedAtOnce = false;
      return new CommitResult.ReadOnly();
    }
    if (context.hasEnded()) {
      throw new AssertionError("a second end of a transaction");
    }
    writer.releaseHeld();
    timestamps.releaseKept();
    if (writer.exist()) {
      mirrors.beforeCommit();
    }
    try {
      context.end();
      if (context.cancellation.isCancelled()) {
        writes.abandon();
        context.failIfCancelled();
      }
      context.progress.step();
      writes.leaveTraces();
      return committer.commit();
    } catch (RuntimeException e) {
      speculative.end(true);
      locks.releaseAll();
      throw e;
    } finally {
      speculative.end(false);
      deregister();
    }
  }

  void prepare(Function<TransactionToken, KeyValue> listing) {
    if (context.hasEnded()) {
      throw new AssertionError("a second end of a transaction");
    }
    context.beginPrepare();
    writer.releaseHeld();
    timestamps.releaseKept();
    mirrors.beforePrepare();
    context.failIfCancelled();
    try {
      context.end();
      writes.leaveTraces();
      preparer.get().prepare(listing);
    } finally {
      speculative.end(true);
      locks.releaseAll();
      deregister();
    }
  }

  PointWriteResult writeAndCommit(Key key, byte[] program) {
    writer.beforeWrite(key);
    if (!writes.isBufferEmpty() || !locks.isEmpty() || statements.runningHasRead()) {
      throw new AssertionError("a write program is the whole of its transaction");
    }
    context.failIfCancelled();
    if (mirrors.mustBeRevoked()) {
      return new PointWriteResult.Declined();
    }
    if (!context.gateway.sender().writeGate().isOpen(key)) {
      return new PointWriteResult.Declined(); // the regular path still admits deletes
    }
    PointWriteResult result = new PointWriter(context, timestamps, draws, key, program).run();
    if (result instanceof PointWriteResult.Done) {
      context.end();
      committedAtOnce = true;
      deregister();
    }
    return result;
  }

  void rollback() {
    if (!context.hasEnded()) {
      context.end();
      writes.abandon();
      speculative.end(true);
      locks.releaseAll();
      deregister();
    }
  }

  private void deregister() {
    context.watcher().ended();
    context.watch(TransactionWatcher.NOBODY); // the session reuses the watcher
    TransactionId id = timestamps.idIfBegun();
    if (id != null) {
      context.gateway.registry().deregister(id);
    }
  }
}
