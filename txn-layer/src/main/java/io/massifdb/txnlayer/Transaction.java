package io.massifdb.txnlayer;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.RowFate;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.txnlayer.speculation.Speculation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One attempt of a transaction at its gateway. Blocking; confined to the session's thread except
 * {@link #cancel}. Every method may throw a {@link TransactionException}; after any but {@link
 * StatementRetryException}, {@link LockNotAvailableException}, {@link ConditionFailedException} of
 * a read and {@link ProgramFailedException} only {@link #rollback} is of use.
 */
public interface Transaction {
  /** The identity B of the attempt; draws it from the oracle if no data was touched yet. */
  TransactionId id();

  /** S: what reads see now; rows read now carry it as {@code readAt} into their writes. */
  Timestamp readTimestamp();

  /** Present once something was written: ask with it for the fate of the transaction. */
  Optional<TransactionToken> token();

  IsolationLevel isolation();

  boolean isReadOnly();

  /** How long a call may wait for a foreign lock; zero means for ever. */
  void setLockTimeout(Duration timeout);

  Duration lockTimeout();

  /**
   * Reads and commit are refused at or above what the limit says then (descriptor leases, R5); it
   * never goes back.
   */
  void limitTo(Supplier<Timestamp> limit);

  /**
   * Goes on at a fresh S if the isolation level allows it, after what was read before was found
   * valid there.
   */
  void moveSnapshot();

  /**
   * Runs plain reads that the commit does not validate, because no writer can change their outcome.
   */
  <T> T withoutValidation(Supplier<T> reads);

  /**
   * What reads see now, without the own writes, for {@code TransactionCoordinator.beginImported}.
   * Except at READ COMMITTED, S then stays: what would have moved it is a conflict.
   */
  ExportedSnapshot exportSnapshot();

  /** From now on the cost of each request is told, on any thread; null ends that. */
  void observe(@Nullable Consumer<RequestCost> observer);

  // ---- statements

  /**
   * Starts a statement: its own writes stay invisible to its reads; at READ COMMITTED it gets a
   * fresh snapshot.
   */
  void beginStatement();

  /** The running statement takes its locks for their own sake, and not to write the rows. */
  void locksExplicitly();

  /** The client's statement has ended, so the rows that it has not written are only locked. */
  void statementEnded();

  /**
   * After {@link StatementRetryException}: forgets the statement's writes, takes a fresh snapshot.
   */
  void restartStatement();

  /**
   * Runs a statement whose caller answers {@link StatementRetryException} while {@code possible}
   * says so. Reads that have a choice throw it only then.
   */
  <T extends @Nullable Object> T restartable(BooleanSupplier possible, Supplier<T> statement);

  /**
   * Keeps what the running statement sees, so that it can read on after other statements.
   *
   * @param locks the statement needs the newest snapshot for its locks
   */
  StatementView suspendStatement(boolean locks);

  /** Lets other statements run in the middle of the running one, until the result is closed. */
  EnclosingStatement enclose();

  /**
   * Lets the plain reads of the running statement take speculative locks; null ends that. They may
   * then throw {@link StatementRetryException} while the speculation allows it.
   */
  void speculate(@Nullable Speculation speculation);

  // ---- reads

  /** The value at S, own earlier statements' writes included; null when absent. */
  byte @Nullable [] get(Key key);

  /** Also locks the key (absent too). A skipped row (SKIP_LOCKED) reads as absent. */
  byte @Nullable [] get(Key key, LockStrength lock, WaitPolicy waitPolicy);

  /** Values in the order of the keys, in parallel over ranges. */
  List<byte @Nullable []> get(List<Key> keys);

  /** For a caller that uses only a part of each row: a change of the rest is no conflict. */
  List<byte @Nullable []> getPart(List<Key> keys, PartOfRow part);

  List<byte @Nullable []> get(List<Key> keys, LockStrength lock, WaitPolicy waitPolicy);

  /**
   * As a constraint check: sees the running statement's writes too and is validated at commit at
   * every isolation level.
   */
  List<byte @Nullable []> check(List<Key> keys, LockStrength lock, WaitPolicy waitPolicy);

  /**
   * As the check of a foreign key: which of the keys have a row. Those must still have one at the
   * commit, at every isolation level; a change of their values is no conflict.
   */
  List<Boolean> arePresent(List<Key> keys);

  /**
   * Locks the rows that exist at S. At READ COMMITTED it returns their newest versions under their
   * present keys, which the caller must test again, and the statement keeps its snapshot. A row
   * that was deleted is null, whatever has its key now.
   *
   * @param searched the rows were found by other columns, so one that is gone may still match under
   *     another key
   */
  List<@Nullable KeyValue> followRows(
      List<Key> keys, LockStrength lock, WaitPolicy waitPolicy, boolean searched);

  /**
   * As {@link #check}, but only free keys are locked and guarded. For a key that is taken, it waits
   * for a transaction that may give it up.
   */
  List<byte @Nullable []> claim(List<Key> keys, WaitPolicy waitPolicy);

  /**
   * As {@link #check} with an exclusive lock, for entries that the build of an index may have added
   * above S. Those are no conflict at REPEATABLE READ either.
   */
  List<byte @Nullable []> checkBesideBuild(List<Key> keys);

  /**
   * Runs checks. At READ COMMITTED they go on at a later timestamp when they meet a newer version,
   * while the statement keeps its snapshot.
   */
  <T extends @Nullable Object> T atPresent(Supplier<T> checks);

  /** Two checks have read at the same timestamp if this number has not changed around them. */
  long moves();

  /**
   * At READ COMMITTED: runs a check by plain reads. If what it read has changed by the commit,
   * {@code again} runs at the commit's timestamp, and fails the commit by throwing. It must neither
   * write nor lock, and runs once however often it was given.
   */
  void checkRepeatably(Runnable check, Runnable again);

  /**
   * As {@link #checkRepeatably}, at any level, for a check whose reads are guards without locks.
   *
   * @param rows how many {@code again} keeps in memory
   * @param again null if the commit does not rely on this check
   */
  void guardRepeatably(Runnable check, int rows, @Nullable Runnable again);

  /** Marks the locks that are held now. */
  long lockStep();

  /** Gives back the row locks and guards since the step. No write since then may be committed. */
  void unlockSince(long step);

  /** The same for those of the keys that were not written. */
  void unlockUnwritten(List<Key> keys, long step);

  /**
   * Between statements, moves S to the present: at READ COMMITTED, and at SERIALIZABLE if all that
   * was read is the same there.
   */
  void catchUp();

  /**
   * The newest committed value, whatever S is: for a counter that transactions raise in turn, at
   * every isolation level. S stays, the own writes are not seen and the read is not validated.
   */
  NewestValue getNewest(Key key, LockStrength lock);

  ScanCursor scan(ScanSpec spec);

  /**
   * The first page of each scan, in one round. The scans neither lock nor see the running
   * statement's writes. An entry is null where the scan has to be made by {@link #scan}.
   */
  List<@Nullable ScanPage> firstPages(List<ScanSpec> specs);

  /** Locks keys, absent ones too, without reading them. */
  void lock(List<Key> keys, LockStrength lock, WaitPolicy waitPolicy);

  /** The spans range by range, in key order, as far as this gateway knows the ranges. */
  List<RangePart> parts(KeySpans spans);

  /** Counts spans that another node read for this transaction at {@link #readTimestamp}. */
  void addReads(List<KeySpan> spans, boolean guard);

  // ---- reading ahead

  /**
   * Fetches in one round what coming reads by key will ask for; they then need no round of their
   * own. It waits for no lock, and nothing counts as read yet. The answers last until the next
   * statement begins.
   *
   * @return false when it could not be done, and each read asks for itself
   */
  boolean readAhead(List<KeyRead> reads);

  /**
   * Lets the next statement go on with what was read ahead and, at READ COMMITTED, with its
   * snapshot. Only for a statement that the client had sent before {@link #readAhead}.
   *
   * @return false when nothing is left of it
   */
  boolean keepReadAhead();

  /** Forgets what was read ahead, and gives back the locks that no read has asked for. */
  void endReadAhead();

  // ---- writes, into the buffer

  /** {@code readAt}: S of the read of this row, null for a blind write. */
  void put(Key key, byte[] value, @Nullable Timestamp readAt);

  /**
   * A put that requires the key to be absent: checked at once against the buffer, against the
   * ranges at commit ({@link ConditionFailedException}).
   */
  void insert(Key key, byte[] value);

  /** {@code readAt}: S of the read of this row, null for a blind delete. */
  void delete(Key key, @Nullable Timestamp readAt);

  /** The row that the running statement has deleted under the key lives on elsewhere. */
  void moved(Key from, RowFate fate);

  /** An update has left the locked row as it was. Others wait for it as for a written one. */
  void touched(Key key);

  /**
   * At READ COMMITTED, makes the locks of the {@code leaving} rows exclusive. While it waits for
   * one, it does without the locks that this row and the later ones got after the step.
   *
   * @param rows locked for an update, in the order of the statement
   * @return false if one of the rows has changed meanwhile
   */
  boolean upgradeLocks(List<Key> rows, Set<Key> leaving, long step);

  /** True when something was written and not rolled back. */
  boolean hasWrites();

  // ---- savepoints

  Savepoint savepoint();

  /**
   * Forgets the writes and row locks since; at SERIALIZABLE reads stay validated. The savepoint
   * stays usable.
   */
  void rollbackTo(Savepoint savepoint);

  void release(Savepoint savepoint);

  // ---- the end

  /**
   * Commits. Returning means committed; {@link CommitAmbiguousException} means unknown; any other
   * exception means without effect.
   */
  CommitResult commit();

  /**
   * Rewrites the row under the key by a write program and commits, in one request; for a
   * transaction that did nothing yet. Throws as {@link #commit} does. After {@link
   * PointWriteResult.Done} only {@link #commit} may follow, which has nothing left to do.
   */
  PointWriteResult writeAndCommit(Key key, byte[] program);

  /** Ends without effect; allowed at any time, also after a failed commit. */
  void rollback();

  /**
   * From any thread: the running call, or the next one, ends with {@link
   * TransactionCancelledException}.
   */
  void cancel();

  /** Forgets a cancellation that came too late for the call that it was meant for. */
  void clearCancel();

  /** To be called before anything is read or written. */
  void watch(TransactionWatcher watcher);
}
