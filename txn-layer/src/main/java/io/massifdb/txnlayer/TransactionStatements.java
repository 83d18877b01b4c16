package io.massifdb.txnlayer;

import io.massifdb.kvapi.Key;
import io.massifdb.txnlayer.speculation.Speculation;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The statements and savepoints of a [Transaction].
public interface TransactionStatements {
  /// Starts a statement: its own writes stay invisible to its reads; at READ COMMITTED it gets a
  /// fresh snapshot.
  void begin();

  /// Declares that the running statement takes its locks explicitly, and not in order to write the
  /// rows.
  void locksExplicitly();

  /// Declares that the client's statement has ended, so that the rows it has not written count as
  /// only locked.
  void end();

  /// Undoes the statement's writes and takes a fresh snapshot, after a [StatementRetryException].
  /// At SERIALIZABLE it throws if what earlier statements have read does not hold there.
  void restart();

  /// Forgets all reads and writes and takes a fresh snapshot, but keeps the id and the row locks,
  /// so that the caller can run all statements again (R19). It requires [#canRestartAll]. No
  /// suspended statement may go on afterwards.
  void restartAll();

  /// False if the transaction has ended, flushed or exported its snapshot, and at READ COMMITTED.
  boolean canRestartAll();

  /// Locks rows before the first statement, which then reads above their last writers.
  ///
  /// @param speculatively whether to take locks that writers pass after a short wait
  void lockFirst(List<Key> keys, boolean speculatively);

  /// Whether a query has locked rows, also if the transaction has ended since.
  boolean hasExplicitLocks();

  /// Runs a statement whose caller can handle [StatementRetryException] while `possible` is true.
  /// Reads that have an alternative throw it only then.
  <T extends @Nullable Object> T restartable(BooleanSupplier possible, Supplier<T> statement);

  /// Preserves what the running statement sees, so that it can continue reading after other
  /// statements.
  ///
  /// @param locks whether the statement takes locks, for which it needs the newest snapshot
  StatementView suspend(boolean locks);

  /// Lets other statements run in the middle of the running one, until the result is closed.
  EnclosingStatement enclose();

  /// Runs a statement whose reads take the locks that the speculation asks for. It may throw
  /// [StatementRetryException] while that is possible.
  <T> T speculating(Speculation speculation, Supplier<T> statement);

  // ---- savepoints

  Savepoint savepoint();

  /// Whether [#savepoint] was ever called.
  boolean hasSetSavepoint();

  /// Undoes the writes and releases the row locks since the savepoint, which stays usable. At
  /// SERIALIZABLE the reads since then are still validated.
  void rollbackTo(Savepoint savepoint);

  /// Only releases the row locks and guards since the savepoint. No write made since then may be
  /// committed.
  void unlockSince(Savepoint savepoint);

  void release(Savepoint savepoint);
}
