package io.massifdb.txnlayer;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.RowOutcome;
import io.massifdb.kvapi.ScanFilter;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.txnlayer.copy.CopiedIndex;
import io.massifdb.txnlayer.copy.CopyLocks;
import io.massifdb.txnlayer.speculation.Speculation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// One attempt of a transaction at its gateway. Calls block, and all but [#cancel] are confined to
/// the session's thread. `docs/internals/transactions.md` describes the protocol and its rules R1
/// to R19.
///
/// Every method may throw a [TransactionException]. After that only [#rollback] is useful, except
/// after [StatementRetryException], [LockNotAvailableException], [ProgramFailedException] and a
/// read's [ConditionFailedException].
public interface Transaction {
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

  /// Advances to a fresh read timestamp after validating the earlier reads there, if the isolation
  /// level allows it.
  void moveSnapshot();

  /// Runs plain reads that the commit does not validate, because no writer can change their
  /// outcome.
  <T> T withoutValidation(Supplier<T> reads);

  /// Exports the current snapshot, without this transaction's writes, for
  /// `TransactionCoordinator.beginImported`. Except at READ COMMITTED, S is then fixed: anything
  /// that would have moved it is a conflict.
  ExportedSnapshot exportSnapshot();

  /// Reports the cost of each further request to the observer, on any thread. Null stops the
  /// reports.
  void observe(@Nullable Consumer<RequestCost> observer);

  // ---- statements

  /// Starts a statement: its own writes stay invisible to its reads; at READ COMMITTED it gets a
  /// fresh snapshot.
  void beginStatement();

  /// Declares that the running statement takes its locks explicitly, and not in order to write the
  /// rows.
  void locksExplicitly();

  /// Declares that the client's statement has ended, so that the rows it has not written count as
  /// only locked.
  void statementEnded();

  /// Undoes the statement's writes and takes a fresh snapshot, after a [StatementRetryException].
  /// At SERIALIZABLE it throws if what earlier statements have read does not hold there.
  void restartStatement();

  /// Forgets all reads and writes and takes a fresh snapshot, but keeps the id and the row locks,
  /// so that the caller can run all statements again (R19). It requires [#canRestart]. No suspended
  /// statement may go on afterwards.
  void restart();

  /// False if the transaction has ended, flushed or exported its snapshot, and at READ COMMITTED.
  boolean canRestart();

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
  StatementView suspendStatement(boolean locks);

  /// Lets other statements run in the middle of the running one, until the result is closed.
  EnclosingStatement enclose();

  /// Runs a statement whose reads take the locks that the speculation asks for. It may throw
  /// [StatementRetryException] while that is possible.
  <T> T speculating(Speculation speculation, Supplier<T> statement);

  // ---- reads

  /// Returns the value at the read timestamp, including the writes of earlier statements, or null
  /// if the key is absent.
  byte @Nullable [] get(Key key);

  /// Also locks the key, even if it is absent. A row that SKIP_LOCKED skips reads as absent.
  byte @Nullable [] get(Key key, LockStrength lock, WaitPolicy waitPolicy);

  /// Returns the values in the order of the keys. Ranges are read in parallel.
  List<byte @Nullable []> get(List<Key> keys);

  /// Reads rows of which the caller uses only some columns. A change of other columns is no
  /// conflict.
  List<byte @Nullable []> getPart(List<Key> keys, PartOfRow part);

  List<byte @Nullable []> get(List<Key> keys, LockStrength lock, WaitPolicy waitPolicy);

  /// Reads for a constraint check. It also sees the running statement's writes, and the commit
  /// validates it at every isolation level.
  List<byte @Nullable []> check(List<Key> keys, LockStrength lock, WaitPolicy waitPolicy);

  /// Returns which keys have a row, for a foreign key check. At every isolation level those rows
  /// must still exist at the commit, but their values may change.
  List<Boolean> arePresent(List<Key> keys);

  /// Sets the error of a READ COMMITTED commit that misses one of these rows, which [#arePresent]
  /// has just found. It applies only to tables with copies, whose rows that check does not lock
  /// (R14). Returns whether the rows may thus be without a lock.
  boolean failIfGone(List<Key> parents, Supplier<? extends RuntimeException> violation);

  /// Returns which of the rows of [#failIfGone] still exist, without locking them. The commit no
  /// longer needs the others, so the caller must check that nothing refers to them. It may begin a
  /// statement.
  List<Boolean> forgetGone(List<Key> parents);

  /// Locks the rows that exist at the read timestamp. At READ COMMITTED it returns their newest
  /// versions under their current keys, which the caller must test again, and the statement keeps
  /// its snapshot. A deleted row is null, even if another row has its key now.
  ///
  /// @param searched whether the rows were found by other columns, so that a missing one may still
  ///   match under another key
  List<@Nullable KeyValue> followRows(
      List<Key> keys, LockStrength lock, WaitPolicy waitPolicy, boolean searched);

  /// Like [#check], but locks and guards only absent keys. For an existing key it waits for a
  /// transaction that may remove it.
  List<byte @Nullable []> claim(List<Key> keys, WaitPolicy waitPolicy);

  /// For a constraint check that has found a row in its way. Waits for a transaction that is
  /// changing the row, and returns whether the row is then gone or fails the test. If so, later
  /// checks see that, or this method throws because the snapshot cannot advance. It leaves no lock.
  boolean awaitDeparture(Key row, Predicate<byte[]> isInTheWay);

  /// Like [#check] with an exclusive lock, for entries that an index backfill may have added above
  /// the read timestamp. Those are no conflict even at REPEATABLE READ.
  List<byte @Nullable []> checkBesideBuild(List<Key> keys);

  /// Runs checks at the *present timestamp*. At READ COMMITTED that is a second read timestamp,
  /// which advances when a lock meets a newer version while the statement keeps its snapshot (ADR
  /// 0098). At other levels it is the snapshot.
  <T extends @Nullable Object> T atPresent(Supplier<T> checks);

  /// Counts the changes of the read timestamp. Two checks read at the same timestamp if the count
  /// stayed the same.
  long moves();

  /// Runs a check that uses plain reads, at READ COMMITTED. If its spans have changed by the
  /// commit, `again` runs at the commit timestamp and can fail the commit by throwing. `again` must
  /// neither write nor lock, and runs once however often it was passed.
  void checkRepeatably(Runnable check, Runnable again);

  /// Like [#checkRepeatably], at any level, for a check whose reads are guards without locks.
  ///
  /// @param rows how many rows `again` keeps in memory
  /// @param again null if the commit does not rely on this check
  void guardRepeatably(Runnable check, int rows, @Nullable Runnable again);

  /// Runs the `again` of each [#guardRepeatably] now and not at the commit, with reads that are
  /// guards. DDL calls it first, since those checks cannot read a table that it has changed.
  void replaceChecksByGuards();

  /// Returns a step number that marks the locks held now, for [#unlockSince].
  long lockStep();

  /// Releases the row locks and guards taken after the step. No write made since then may be
  /// committed.
  void unlockSince(long step);

  /// Like [#unlockSince], but only for those of the keys that were not written.
  void unlockUnwritten(List<Key> keys, long step);

  /// Advances to a fresh read timestamp between statements: always at READ COMMITTED, and at
  /// SERIALIZABLE if all reads are still valid there.
  void catchUp();

  /// Returns the newest committed value regardless of the snapshot, for a counter that transactions
  /// increment one after another at any isolation level. The read timestamp stays, own writes are
  /// not seen, and the read is not validated.
  NewestValue getNewest(Key key, LockStrength lock);

  ScanCursor scan(ScanSpec spec);

  /// Reads the first page of each scan in one round. The scans neither lock nor see the running
  /// statement's writes. An entry is null if the caller must use [#scan] for it.
  List<@Nullable ScanPage> firstPages(List<ScanSpec> specs);

  /// Splits the spans at the range boundaries that this gateway knows, in key order.
  List<RangePart> parts(KeySpans spans);

  /// Adds to the read set the spans that another node read for this transaction at
  /// [#readTimestamp].
  ///
  /// @param filter what was taken from the spans; null for all that they hold
  void addReads(List<KeySpan> spans, @Nullable ScanFilter filter, boolean guard);

  /// Whether the commit validates a read of some key in the span.
  boolean validatesReadIn(KeySpan span);

  // ---- local copies

  /// Lets the transaction read the gateway's copies of tables, and write those tables (R14).
  void useCopies(CopyLocks locks);

  /// Runs reads that must see what the ranges store.
  void withoutCopies(Runnable reads);

  /// Whether a plain scan of the spans would now be answered from the gateway's copy.
  boolean hasCopyOf(KeySpans spans);

  /// Declares that the commit ends the copying of a table, which it then treats as written.
  void retireCopies(CopiedIndex primary);

  /// Whether the table has copies, and the transaction may have written a key of it that it had
  /// deleted before.
  boolean mayHaveReusedCopiedKey(long tableId);

  // ---- reading ahead

  /// Prefetches upcoming point reads in one round, so that they need no round trips of their own.
  /// It waits for no lock, and nothing counts as read yet. The answers last until the next
  /// statement begins.
  ///
  /// @return false if the prefetch failed, so that each read is sent by itself
  boolean readAhead(List<KeyRead> reads);

  /// Lets the next statement use the prefetched answers and, at READ COMMITTED, their snapshot. The
  /// client must have sent that statement before [#readAhead] was called.
  ///
  /// @return false if no answers are left
  boolean keepReadAhead();

  /// Discards the prefetched answers and releases the locks that no read has used.
  void endReadAhead();

  // ---- writes, into the buffer

  /// @param readAt the timestamp at which the row was read; null for a blind write
  void put(Key key, byte[] value, @Nullable Timestamp readAt);

  /// Blindly writes an empty value that stands for a deletion. A full disk admits it like one.
  void putRemoval(Key key);

  /// Writes a key that must be absent. That is checked against the buffer at once, and against the
  /// ranges at the commit ([ConditionFailedException]).
  void insert(Key key, byte[] value);

  /// @param readAt the timestamp at which the row was read; null for a blind delete
  void delete(Key key, @Nullable Timestamp readAt);

  /// Declares that the row which the running statement deleted at the key has moved elsewhere.
  void moved(Key from, RowOutcome outcome);

  /// Upgrades the locks of the `leaving` rows to exclusive, at READ COMMITTED. While it waits for
  /// one row, it releases the locks taken after the step on that row and all later ones.
  ///
  /// @param rows the rows locked for an update, in the statement's order
  /// @return false if one of the rows has changed meanwhile
  boolean upgradeLocks(List<Key> rows, Set<Key> leaving, long step);

  /// Sends the buffered writes as intents and waits for them, and so checks the keys of [#insert].
  /// After a failure not even [#rollbackTo] is possible.
  void flush();

  /// Returns the size at which the buffer is flushed for the first time.
  long bufferBytesMax();

  /// Registers writes that the caller has yet to make; null ends that. The transaction has them
  /// released before another statement could miss them: at [#enclose], [#savepoint] and [#commit].
  /// Undoing the statement drops them.
  void holdWrites(@Nullable HeldWrites writes);

  @Nullable HeldWrites heldWrites();

  /// Releases the held writes, if there are any, and holds none from then on.
  void releaseHeldWrites();

  /// True when something was written and not rolled back.
  boolean hasWrites();

  // ---- savepoints

  Savepoint savepoint();

  /// Whether [#savepoint] was ever called.
  boolean hasSetSavepoint();

  /// Undoes the writes and releases the row locks since the savepoint, which stays usable. At
  /// SERIALIZABLE the reads since then are still validated.
  void rollbackTo(Savepoint savepoint);

  void release(Savepoint savepoint);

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

  /// Must be called before the first read or write.
  void watch(TransactionWatcher watcher);
}
