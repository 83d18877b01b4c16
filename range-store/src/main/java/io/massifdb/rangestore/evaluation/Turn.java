package io.massifdb.rangestore.evaluation;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.Contention;
import io.massifdb.kvapi.Departure;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.rangestore.lease.Tenure;
import io.massifdb.rangestore.mvcc.Intent;
import io.massifdb.rangestore.mvcc.MvccReader;
import io.massifdb.rangestore.mvcc.MvccWriter;
import io.massifdb.rangestore.mvcc.PageBudget;
import io.massifdb.rangestore.mvcc.Version;
import io.massifdb.rangestore.state.RangeState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One evaluation of a batch under its latches: what it reads from, what it writes to, and what came
 * in its way. Confined to one thread.
 */
public final class Turn {
  final BatchRequest batch;
  final Attempt attempt;
  final Tenure tenure;
  final MvccReader reader;
  public final MvccWriter writer;
  final PageBudget page;
  final FreshTimestamp fresh;
  final BiPredicate<Key, LockStrength> lockedByOthers;
  public final List<LockWish> wishes = new ArrayList<>();

  /** The row for whose change the batch is refused. */
  public @Nullable Contention changed;

  /** The row that a write program has turned out to delete. */
  public @Nullable Key deletedByProgram;

  private final Supplier<RangeState> state;
  private final BiPredicate<Key, Timestamp> lockedSince;
  private final LongRead longRead;
  private final Timestamp closed;
  private @Nullable Conflict conflict;
  private boolean discarded;

  public Turn(
      BatchRequest batch,
      Attempt attempt,
      Tenure tenure,
      MvccReader reader,
      Supplier<RangeState> state,
      FreshTimestamp fresh,
      BiPredicate<Key, LockStrength> lockedByOthers,
      BiPredicate<Key, Timestamp> lockedSince,
      LongRead longRead,
      Timestamp closed) {
    this.lockedSince = lockedSince;
    this.longRead = longRead;
    this.closed = closed;
    this.batch = batch;
    this.attempt = attempt;
    this.tenure = tenure;
    this.reader = reader;
    this.writer = new MvccWriter(reader);
    this.page = new PageBudget(reader.intents().limits());
    this.state = state;
    this.fresh = fresh;
    this.lockedByOthers = lockedByOthers;
  }

  /** A read that takes long goes on without latches, on a snapshot taken under them. */
  public interface LongRead {
    Engine.Snapshot snapshot();

    /** After the timestamp cache covers what is read. */
    void releaseLatches();
  }

  /** A lock that the answer of request {@code index} needs. */
  public record LockWish(
      Key key,
      LockStrength strength,
      WaitPolicy waitPolicy,
      int index,
      @Nullable TransactionId newerWriter,
      boolean onlyWaits) {
    /** Takes no lock, but waits for a transaction that may change the row. */
    LockWish onlyWaiting() {
      return new LockWish(key, LockStrength.SHARED, waitPolicy, index, newerWriter, true);
    }
  }

  /**
   * Foreign intents in the way.
   *
   * @param intents in the order of the scan; none if a lock is in the way of a write program
   * @param pushTo how far their transactions must be pushed to get out of it; ZERO: only their end
   *     helps
   * @param claim with what strength to stand in the queue; NONE: a reader
   * @param wish why it is in the way
   */
  public record Conflict(
      Map<Key, Intent> intents,
      Timestamp pushTo,
      WaitPolicy waitPolicy,
      LockStrength claim,
      Wish wish) {
    static Conflict ofRead(Map<Key, Intent> intents, Timestamp at, WaitPolicy waitPolicy) {
      return new Conflict(intents, at, waitPolicy, LockStrength.NONE, Wish.READ);
    }

    static Conflict ofLock(Map<Key, Intent> intents, LockStrength lock, WaitPolicy waitPolicy) {
      return new Conflict(intents, Timestamp.ZERO, waitPolicy, lock, Wish.LOCK);
    }

    static Conflict ofWrite(Key key, Intent intent) {
      return ofWrite(Map.of(key, intent));
    }

    static Conflict ofWrite(Map<Key, Intent> intents) {
      return new Conflict(
          intents, Timestamp.ZERO, WaitPolicy.WAIT, LockStrength.NO_KEY_EXCLUSIVE, Wish.WRITE);
    }

    static Conflict ofRefresh(Map<Key, Intent> intents, Timestamp to) {
      return new Conflict(intents, to, WaitPolicy.WAIT, LockStrength.NONE, Wish.REFRESH);
    }
  }

  /** What met an intent. A refresh does not wait for long: it answers that it failed. */
  public enum Wish {
    READ,
    LOCK,
    DUPLICATE,
    WRITE,
    REFRESH
  }

  LongRead longRead() {
    return longRead;
  }

  /** The present state: after reading, it tells whether garbage collection came first. */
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

  /** How the row at S has left its key; null if it is still there. */
  @Nullable Departure departure(Key key, @Nullable Version newest, @Nullable Intent intent) {
    Timestamp at = readTimestamp();
    Departure first =
        newest != null && newest.timestamp().isAfter(at)
            ? attempt.rowFates().first(key, reader, at)
            : null;
    if (first != null || intent == null) {
      return first;
    }
    Timestamp committed = attempt.committedAt(intent);
    Intent.Provisional last = intent.newest();
    return committed == null || last == null || !committed.isAfter(at)
        ? null
        : attempt.rowFates().by(key, new Version(committed, intent.transaction(), last.value()));
  }

  /** Nothing may be written at or below it. */
  Timestamp closed() {
    return closed;
  }

  boolean isBelowGcThreshold(Timestamp at) {
    return at.isBefore(state().gcThreshold());
  }

  /** Notes a conflict; the evaluation is void and ends. */
  @Nullable Answer conflict(Conflict found) {
    conflict = found;
    return null;
  }

  public @Nullable Conflict conflict() {
    return conflict;
  }

  /** Nothing of the batch is written. */
  Answer discard(Answer answer) {
    discarded = true;
    return answer;
  }

  Answer refuse(Answer.Reason reason, String message) {
    return discard(new Answer.Refused(reason, message));
  }

  /** Returns null unless the request relies on a lock that has not lasted. */
  @Nullable Answer refuseLostLock(Request request) {
    Timestamp since = request.lockedSince();
    return since == null || lockedSince.test(request.span().start(), since)
        ? null
        : refuse(Answer.Reason.CONFLICT, "a row lock was lost");
  }

  Answer refuseChanged(Contention change) {
    changed = change;
    return refuse(Answer.Reason.CONFLICT, "a row that was read has changed since");
  }

  public boolean isDiscarded() {
    return discarded;
  }
}
