package io.massifdb.rangestore.evaluation;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.ConfirmedLock;
import io.massifdb.kvapi.Contention;
import io.massifdb.kvapi.DepartedRow;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.rangestore.concurrency.LatchSpan;
import io.massifdb.rangestore.concurrency.PredicateTable;
import io.massifdb.rangestore.concurrency.PreparedLock;
import io.massifdb.rangestore.intents.Intent;
import io.massifdb.rangestore.lease.LeaseState;
import io.massifdb.rangestore.mvcc.BulkResolver;
import io.massifdb.rangestore.mvcc.MvccReader;
import io.massifdb.rangestore.mvcc.MvccWriter;
import io.massifdb.rangestore.mvcc.PageBudget;
import io.massifdb.rangestore.state.RangeState;
import io.massifdb.rangestore.versions.Version;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The context of one evaluation of a batch under its latches: its reader, its writer, and the
/// conflicts that it finds. Confined to one thread.
public final class BatchEvaluation {
  final BatchRequest batch;
  final KnownTransactions attempt;
  final LeaseState lease;
  final MvccReader reader;
  public final MvccWriter writer;
  final PageBudget page;
  final FreshTimestamp fresh;
  final List<LatchSpan> latches;

  final BiPredicate<Key, LockStrength> lockedByOthers;
  public final List<WantedLock> wantedLocks = new ArrayList<>();

  /// The prepared locks that the batch stores, and those that it removes.
  public final List<PreparedLock> preparedLocks = new ArrayList<>();

  public final List<PreparedLock> releasedLocks = new ArrayList<>();

  /// For each transaction of `releasedLocks`, whether those are all that it has here.
  final Map<TransactionId, Boolean> releasedTransactions = new HashMap<>();

  /// Returns up to so many prepared locks of a transaction.
  public BiFunction<TransactionId, Integer, List<PreparedLock>> preparedOf = (_, _) -> List.of();

  final PredicateTable predicates;

  /// False once the batch has waited for predicate locks as long as it may.
  public boolean heedsPredicates = true;

  /// The write that stopped the evaluation because of a predicate lock.
  public PredicateTable.@Nullable Wait predicateWait;

  /// The changed row that caused the batch's refusal.
  public @Nullable Contention changed;

  /// The row that a write program deletes.
  public @Nullable Key deletedByProgram;

  private final Supplier<RangeState> state;
  private final BiPredicate<Key, Timestamp> lockedSince;
  private final LongRead longRead;
  private final Timestamp closed;
  private @Nullable Conflict conflict;
  private boolean discarded;
  private @Nullable BulkResolver bulk;

  public BatchEvaluation(
      BatchRequest batch,
      KnownTransactions attempt,
      LeaseState lease,
      MvccReader reader,
      Supplier<RangeState> state,
      FreshTimestamp fresh,
      BiPredicate<Key, LockStrength> lockedByOthers,
      BiPredicate<Key, Timestamp> lockedSince,
      PredicateTable predicates,
      LongRead longRead,
      Timestamp closed,
      List<LatchSpan> latches) {
    this.latches = latches;
    this.predicates = predicates;
    this.lockedSince = lockedSince;
    this.longRead = longRead;
    this.closed = closed;
    this.batch = batch;
    this.attempt = attempt;
    this.lease = lease;
    this.reader = reader;
    this.writer = new MvccWriter(reader);
    this.page = new PageBudget(reader.intents().limits());
    this.state = state;
    this.fresh = fresh;
    this.lockedByOthers = lockedByOthers;
  }

  /// Lets a long read continue without latches, on a snapshot taken under them.
  public interface LongRead {
    Engine.Snapshot snapshot();

    /// Call it only after the timestamp cache covers the read.
    void releaseLatches();
  }

  /// A lock that the answer of request `index` needs.
  public record WantedLock(
      Key key,
      LockStrength strength,
      WaitPolicy waitPolicy,
      int index,
      @Nullable TransactionId newerWriter,
      boolean onlyWaits) {
    /// The answer to a read whose lock was granted on a version above its timestamp.
    public static final Answer ON_NEWER_VERSION =
        new Answer.Refused(
            Answer.Reason.NEWER_VERSION, "a locked row has a newer version: read again");

    /// Returns a request that takes no lock, but waits for a transaction that may change the row.
    WantedLock onlyWaiting() {
      return new WantedLock(key, LockStrength.SHARED, waitPolicy, index, newerWriter, true);
    }
  }

  /// The foreign intents that block the evaluation.
  ///
  /// @param intents in scan order; empty if a lock blocks a write program
  /// @param pushTo how far their transactions must be pushed; ZERO if they must end
  /// @param claim the strength with which to queue; NONE for a reader
  /// @param access the kind of access that is blocked
  public record Conflict(
      Map<Key, Intent> intents,
      Timestamp pushTo,
      WaitPolicy waitPolicy,
      LockStrength claim,
      AccessKind access) {
    static Conflict ofRead(Map<Key, Intent> intents, Timestamp at, WaitPolicy waitPolicy) {
      return new Conflict(intents, at, waitPolicy, LockStrength.NONE, AccessKind.READ);
    }

    static Conflict ofLock(Map<Key, Intent> intents, LockStrength lock, WaitPolicy waitPolicy) {
      return new Conflict(intents, Timestamp.ZERO, waitPolicy, lock, AccessKind.LOCK);
    }

    static Conflict ofWrite(Key key, Intent intent) {
      return ofWrite(Map.of(key, intent));
    }

    static Conflict ofWrite(Map<Key, Intent> intents) {
      return new Conflict(
          intents,
          Timestamp.ZERO,
          WaitPolicy.WAIT,
          LockStrength.NO_KEY_EXCLUSIVE,
          AccessKind.WRITE);
    }

    static Conflict ofRefresh(Map<Key, Intent> intents, Timestamp to) {
      return new Conflict(intents, to, WaitPolicy.WAIT, LockStrength.NONE, AccessKind.REFRESH);
    }
  }

  /// The kind of access that is blocked. A refresh waits only briefly, and then fails.
  public enum AccessKind {
    READ,
    LOCK,
    DUPLICATE,
    WRITE,
    REFRESH
  }

  /// Lets the intents that the batch writes become runs.
  public void beginRuns() {
    writer.beginRuns(reader, RunLatches.writtenSpans(latches));
  }

  BulkResolver bulk() {
    if (bulk == null) {
      bulk = new BulkResolver(reader, writer, page);
    }
    return bulk;
  }

  LongRead longRead() {
    return longRead;
  }

  /// Returns the current state. Check it after a read, to see whether garbage collection overtook
  /// the read.
  public RangeState state() {
    return state.get();
  }

  TransactionHeader header() {
    TransactionHeader header = batch.transaction();
    if (header == null) {
      throw new AssertionError("request without a transaction");
    }
    return header;
  }

  TransactionId own() {
    return header().id();
  }

  Timestamp readTimestamp() {
    return header().readTimestamp();
  }

  /// Returns how the row that was at the key at S was deleted or moved, or null if it is still
  /// there.
  @Nullable DepartedRow departure(Key key, @Nullable Version newest, @Nullable Intent intent) {
    Timestamp at = readTimestamp();
    DepartedRow first =
        newest != null && newest.timestamp().isAfter(at)
            ? attempt.rowOutcomes().first(key, reader, at)
            : null;
    if (first != null || intent == null) {
      return first;
    }
    Timestamp committed = attempt.committedAt(intent);
    Intent.Provisional last = intent.newest();
    return committed == null || last == null || !committed.isAfter(at)
        ? null
        : attempt.rowOutcomes().by(key, new Version(committed, intent.transaction(), last.value()));
  }

  /// Returns the closed timestamp, at or below which nothing may be written.
  Timestamp closed() {
    return closed;
  }

  boolean isBelowGcThreshold(Timestamp at) {
    return at.isBefore(state().gcThreshold());
  }

  /// Records a conflict, which voids and ends the evaluation.
  @Nullable Answer conflict(Conflict found) {
    conflict = found;
    return null;
  }

  public @Nullable Conflict conflict() {
    return conflict;
  }

  /// Discards all writes of the batch, and returns the answer.
  Answer discard(Answer answer) {
    discarded = true;
    return answer;
  }

  Answer refuse(Answer.Reason reason, String message) {
    return discard(new Answer.Refused(reason, message));
  }

  /// Returns a refusal if the request relies on a lock that was lost, and otherwise null.
  @Nullable Answer refuseLostLock(Request request) {
    ConfirmedLock lock = request.confirms();
    return lock == null || lockedSince.test(request.span().start(), lock.since())
        ? null
        : discard(Answer.Refused.LOCK_LOST);
  }

  /// Whether the intent of the write at this index replaces a FOR UPDATE lock.
  boolean replacesExclusiveLock(int index) {
    ConfirmedLock lock = batch.requests().get(index).confirms();
    return lock != null && lock.exclusive();
  }

  Answer refuseChanged(Contention change) {
    changed = change;
    return refuse(Answer.Reason.CONFLICT, "a row that was read has changed since");
  }

  public boolean isDiscarded() {
    return discarded;
  }
}
