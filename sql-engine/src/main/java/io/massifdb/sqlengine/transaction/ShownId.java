package io.massifdb.sqlengine.transaction;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.value.IdSnapshot;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.admission.StopSignal;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqllocks.lease.ShownIds;
import io.massifdb.txnlayer.CommitAmbiguousException;
import io.massifdb.txnlayer.CommitResult;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.TransactionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The id that SQL sees of one attempt of a transaction. It keeps the node's [ShownIds] up to date.
/// Confined to the session's thread.
public final class ShownId {
  private final ShownIds node;
  private final Supplier<Timestamp> now;
  private final Supplier<Timestamp> leaseExpiry;

  /// Zero until it is shown.
  private long id;

  /// An attempt that restarts keeps its begin timestamp, but its id has been reported as aborted.
  private long previous;

  private boolean running;
  private boolean preparing;
  private @Nullable IdSnapshot snapshot;

  /// @param leaseExpiry gives the timestamp below which the transaction must commit
  ShownId(ShownIds node, Supplier<Timestamp> now, Supplier<Timestamp> leaseExpiry) {
    this.node = node;
    this.now = now;
    this.leaseExpiry = leaseExpiry;
  }

  /// The id is the begin timestamp, unless a snapshot has already counted that as ended.
  long show(Transaction transaction) {
    if (id == 0) {
      Timestamp begin = transaction.id().begin();
      Timestamp candidate = begin;
      while (candidate.value() == previous || !node.tryShow(candidate)) {
        Work.checkpoint();
        candidate = now.get();
      }
      id = candidate.value();
      previous = begin.value();
      running = true;
    }
    return id;
  }

  boolean isShown() {
    return id != 0;
  }

  /// Returns the id for the list of prepared transactions.
  public long toPrepare(TransactionId own) {
    preparing = true;
    return id == 0 ? own.begin().value() : id;
  }

  /// Describes the snapshot at a timestamp, and gives the same answer while that stays.
  public IdSnapshot snapshot(Timestamp at, Function<Timestamp, IdSnapshot> describe) {
    if (snapshot == null || snapshot.xmax() != at.value()) {
      snapshot = describe.apply(at);
    }
    return snapshot;
  }

  void commit(Transaction transaction) {
    if (running) {
      node.beginCommit(id);
    }
    try {
      end(
          ShownIds.Status.COMMITTED,
          transaction.commit() instanceof CommitResult.Committed(Timestamp at)
              ? at
              : Timestamp.ZERO);
    } catch (CommitAmbiguousException e) {
      end(ShownIds.Status.UNKNOWN, running ? leaseExpiry.get() : Timestamp.ZERO);
      throw e;
    }
  }

  /// Ends the gateway's part in a transaction that it has not committed.
  void release() {
    if (running && preparing) {
      // It may be prepared. A later snapshot finds it in the list.
      end(ShownIds.Status.UNKNOWN, afterListing());
    } else {
      end(ShownIds.Status.ABORTED, Timestamp.ZERO);
    }
  }

  private Timestamp afterListing() {
    try (var _ = Work.stoppedOnlyBy(StopSignal.NEVER)) {
      return now.get();
    } catch (SqlException | TransactionException _) {
      return leaseExpiry.get();
    }
  }

  private void end(ShownIds.Status status, Timestamp at) {
    if (running) {
      running = false;
      node.end(id, status, at);
    }
  }

  void forgetAttempt() {
    release();
    id = 0;
    preparing = false;
    snapshot = null;
  }
}
