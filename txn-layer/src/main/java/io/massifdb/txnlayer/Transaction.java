package io.massifdb.txnlayer;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// One attempt of a transaction at its gateway. Calls block, and all but [#cancel] are confined to
/// the session's thread. `docs/internals/transactions.md` describes the protocol and its rules R1
/// to R19.
///
/// Every method, also of its parts, may throw a [TransactionException]. After that only [#rollback]
/// is useful, except after [StatementRetryException], [LockNotAvailableException],
/// [ProgramFailedException] and a read's [ConditionFailedException].
public interface Transaction {
  TransactionReads reads();

  TransactionChecks checks();

  TransactionWrites writes();

  TransactionErasures erasures();

  TransactionStatements statements();

  TableMirrors mirrors();

  /// Returns the attempt's id, which is its begin timestamp. It allocates one if no data was
  /// accessed yet.
  TransactionId id();

  /// Returns the timestamp at which reads run now. A write of a row that was read passes it as
  /// `readAt`.
  Timestamp readTimestamp();

  /// Returns the token for looking up the transaction's outcome. It is present after the first
  /// write.
  Optional<TransactionToken> token();

  IsolationLevel isolation();

  boolean isReadOnly();

  /// Whether some node is so far from this gateway that a round trip costs more than a short read.
  boolean hasDistantNodes();

  /// Sets how long a call may wait for another transaction's lock; zero means for ever.
  void setLockTimeout(Duration timeout);

  Duration lockTimeout();

  /// Refuses reads and the commit at or above the supplied timestamp, which is the end of the
  /// catalog lease (R5). The limit may decrease only by an eviction (R13), which leaves it above
  /// all timestamps that the transaction has used.
  void limitTo(Supplier<Timestamp> limit);

  /// Lets the begin timestamp wait some milliseconds to share a call to a busy oracle (ADR 0140).
  /// That suits a transaction of several statements.
  void beginPatiently();

  /// Reports the cost of each further request to the observer, on any thread. Null stops the
  /// reports.
  void observe(@Nullable Consumer<RequestCost> observer);

  /// Must be called before the first read or write.
  void watch(TransactionWatcher watcher);

  // ---- the end

  /// Commits. [CommitAmbiguousException] means that the outcome is unknown, and any other exception
  /// that the transaction had no effect.
  CommitResult commit();

  /// Ends this gateway's part in the transaction, and leaves it able to commit at any later time
  /// (R15). After any exception but [CommitAmbiguousException] it can never commit.
  ///
  /// @param listing stores the entry of the system range through which users find the transaction,
  ///   and returns it. It must also make durable whatever [#limitTo] stands for
  void prepare(Function<TransactionToken, KeyValue> listing);

  /// Rewrites one row with a write program and commits, in a single request. The transaction must
  /// not have done anything yet. It throws as [#commit] does. After [PointWriteResult.Done] only
  /// [#commit] may follow, and does nothing.
  PointWriteResult writeAndCommit(Key key, byte[] program);

  /// Rolls back. It is allowed at any time, even after a failed commit.
  void rollback();

  /// Makes the running call, or the next one, throw [TransactionCancelledException]. Any thread may
  /// call it.
  void cancel();

  /// Clears a cancellation that arrived after its call had finished.
  void clearCancel();
}
