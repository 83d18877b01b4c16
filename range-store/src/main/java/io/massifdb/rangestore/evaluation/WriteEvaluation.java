package io.massifdb.rangestore.evaluation;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Contention;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.rangestore.evaluation.PlannedWrite.Placement;
import io.massifdb.rangestore.intents.Intent;
import io.massifdb.rangestore.versions.Version;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Decides at which timestamp each write goes (R4, R9). All writes of the batch are planned first.
/// If none conflicts with another transaction, [CommitEvaluation] or [#writeIntents] then writes
/// them.
public final class WriteEvaluation {
  /// The sequence of a lock intent, which is below those of all values.
  static final int NO_VALUE = 0;

  /// Plans one write. Returns null if a foreign intent blocks it.
  @Nullable PlannedWrite plan(BatchEvaluation evaluation, Request request, int index) {
    return switch (request) {
      case Request.Put put ->
          plan(evaluation, index, put.key(), put.sequence(), put.value(), put.readAt(), false);
      case Request.Delete delete ->
          plan(evaluation, index, delete.key(), delete.sequence(), null, delete.readAt(), false);
      case Request.Lock lock ->
          plan(evaluation, index, lock.key(), NO_VALUE, null, lock.readAt(), false);
      case Request.ConditionalPut put ->
          plan(evaluation, index, put.key(), put.sequence(), put.value(), null, true);
      case Request.PointWrite _,
          Request.WriteRun _,
          Request.Get _,
          Request.Scan _,
          Request.Refresh _,
          Request.PrepareLock _,
          Request.LockPredicate _,
          Request.EndTransaction _,
          Request.PushTransaction _,
          Request.QueryIntent _,
          Request.RecoverTransaction _,
          Request.HeartbeatTransaction _ ->
          throw new AssertionError("not a write: " + request);
      case Request.ResolveIntent _,
          Request.TrimIntents _,
          Request.RemoveRecord _,
          Request.DecidePrepared _,
          Request.ReopenTransaction _,
          Request.ReleaseLocks _,
          Request.MetaGet _,
          Request.MetaScan _,
          Request.MetaPut _,
          Request.Split _,
          Request.Merge _,
          Request.TransferLease _,
          Request.Upkeep _ ->
          throw new AssertionError("not a write: " + request);
    };
  }

  public static boolean isWrite(Request request) {
    return request instanceof Request.Put
        || request instanceof Request.Delete
        || request instanceof Request.Lock
        || request instanceof Request.ConditionalPut
        || request instanceof Request.PointWrite;
  }

  private @Nullable PlannedWrite plan(
      BatchEvaluation evaluation,
      int index,
      Key key,
      int sequence,
      byte @Nullable [] value,
      @Nullable Timestamp readAt,
      boolean onlyIfAbsent) {
    Intent intent = evaluation.reader.intent(key);
    Version newest = IntentEvaluation.resolveAnnounced(evaluation, key, intent);
    if (newest != null) {
      intent = null;
    } else if (intent != null && !intent.isOf(evaluation.own())) {
      evaluation.conflict(
          BatchEvaluation.Conflict.ofWrite(blockingIntents(evaluation, index, key, intent)));
      return null;
    }
    // An own intent has kept others out, except for the holders of KEY_SHARED.
    boolean needsLock =
        intent == null || (!intent.exclusive() && evaluation.replacesExclusiveLock(index));
    Request request = evaluation.batch.requests().get(index);
    Placement placement;
    if (intent != null && sequence == NO_VALUE && needsLock) {
      Answer refusal = evaluation.refuseLostLock(request);
      placement = refusal != null ? new Placement.Ended(refusal) : new Placement.Fits(intent);
    } else if (intent != null && intent.isPast(sequence)) {
      placement = new Placement.There(intent.timestamp());
    } else {
      Timestamp since = conflictsSince(evaluation, readAt);
      if (newest == null
          && (onlyIfAbsent || !evaluation.lease.written().isUnwrittenSince(key, since))) {
        newest = evaluation.reader.newestSince(key, since);
        evaluation.writer.foundNewest(key, newest);
      }
      Answer refusal = refusal(evaluation, key, newest, readAt);
      if (refusal == null && needsLock) {
        refusal = evaluation.refuseLostLock(request);
      }
      if (refusal == null && onlyIfAbsent) {
        refusal = failedCondition(evaluation, key, intent, newest);
      }
      placement =
          refusal != null ? new Placement.Ended(refusal) : place(evaluation, key, intent, newest);
    }
    return new PlannedWrite(index, key, sequence, value, placement);
  }

  /// Returns the intent and, if its transaction has ended, its intents at the keys of the batch's
  /// later writes. Resolving them together keeps a large batch from starting over for each.
  private static Map<Key, Intent> blockingIntents(
      BatchEvaluation evaluation, int index, Key key, Intent intent) {
    Map<Key, Intent> found = new LinkedHashMap<>();
    found.put(key, intent);
    if (evaluation.attempt.outcome(intent.transaction()) == null) {
      return found;
    }
    List<Request> requests = evaluation.batch.requests();
    for (Request later : requests.subList(index + 1, requests.size())) {
      Key laterKey = later.span().start();
      Intent other = isWrite(later) ? evaluation.reader.intent(laterKey) : null;
      if (other != null && other.transaction().equals(intent.transaction())) {
        found.put(laterKey, intent); // only its transaction counts, so its values are not kept
      }
    }
    return found;
  }

  /// Returns the timestamp below which only a live version matters to a write: the earlier of B and
  /// the timestamp at which the key was read.
  private static Timestamp conflictsSince(BatchEvaluation evaluation, @Nullable Timestamp readAt) {
    Timestamp begin = evaluation.own().begin();
    return readAt == null ? begin : Timestamp.min(begin, readAt);
  }

  /// Returns the answer that rules out the write, or null. The checks are in order of precedence.
  private static @Nullable Answer refusal(
      BatchEvaluation evaluation, Key key, @Nullable Version newest, @Nullable Timestamp readAt) {
    Timestamp begin = evaluation.own().begin();
    if (newest != null && newest.timestamp().compareTo(begin) >= 0) {
      Timestamp committed = evaluation.reader.ownVersion(key, evaluation.own());
      if (committed != null) {
        return evaluation.discard(new Answer.AlreadyCommitted(committed));
      }
    }
    Answer tooOld = tooOld(evaluation);
    if (tooOld != null) {
      return tooOld;
    }
    if (readAt != null && newest != null && newest.timestamp().isAfter(readAt)) {
      return evaluation.refuseChanged(Contention.changed(key, newest.writer()));
    }
    return null;
  }

  /// Returns an answer if garbage collection may have removed the attempt's traces or what it
  /// reads, and otherwise null.
  static @Nullable Answer tooOld(BatchEvaluation evaluation) {
    Timestamp threshold = evaluation.state().gcThreshold();
    if (evaluation.own().begin().compareTo(threshold) <= 0 && threshold.isAfter(Timestamp.ZERO)) {
      return evaluation.discard(
          new Answer.Unknown("transaction is older than the garbage collection threshold"));
    }
    return evaluation.isBelowGcThreshold(evaluation.readTimestamp())
        ? evaluation.refuse(
            Answer.Reason.TOO_OLD, "timestamp is below the garbage collection threshold")
        : null;
  }

  /// Returns ConditionFailed if a live value exists, which counts as a read at S.
  private static @Nullable Answer failedCondition(
      BatchEvaluation evaluation, Key key, @Nullable Intent own, @Nullable Version newest) {
    Intent.Provisional above = own == null ? null : own.newest();
    byte[] existing = above != null ? above.value() : newest == null ? null : newest.value();
    if (existing == null) {
      return null;
    }
    evaluation.lease.cache().add(KeySpan.of(key), evaluation.readTimestamp(), evaluation.own());
    // Only the first failure carries its value, because many small inserts may hit as many large
    // rows.
    return evaluation.discard(
        new Answer.ConditionFailed(evaluation.isDiscarded() ? new byte[0] : existing));
  }

  static Placement place(
      BatchEvaluation evaluation, Key key, @Nullable Intent own, @Nullable Version newest) {
    Timestamp at = evaluation.readTimestamp();
    boolean fits =
        (newest == null || newest.timestamp().isBefore(at))
            && at.isAfter(evaluation.state().gcThreshold())
            && at.isAfter(evaluation.closed())
            && evaluation.lease.cache().allows(key, at, evaluation.own());
    return fits ? new Placement.Fits(own) : new Placement.NeedsFresh(own);
  }

  /// Writes intents, at S where possible and otherwise at F.
  static void writeIntents(
      BatchEvaluation evaluation, List<PlannedWrite> writes, Key anchor, Answer[] answers) {
    for (PlannedWrite write : writes) {
      answers[write.index()] =
          switch (write.placement()) {
            case Placement.There there -> new Answer.Placed(there.at());
            case Placement.Ended ended -> ended.answer();
            case Placement.Fits _ ->
                new Answer.Placed(
                    writeIntent(evaluation, write, anchor, evaluation.readTimestamp()));
            case Placement.NeedsFresh _ ->
                new Answer.Placed(writeIntent(evaluation, write, anchor, evaluation.fresh.get()));
          };
    }
  }

  private static Timestamp writeIntent(
      BatchEvaluation evaluation, PlannedWrite write, Key anchor, Timestamp at) {
    Intent.Provisional value = new Intent.Provisional(write.sequence(), write.value());
    Intent own = write.ownIntent();
    boolean onlyLocks = write.sequence() == NO_VALUE;
    Intent intent;
    if (own == null) {
      List<Intent.Provisional> values = onlyLocks ? List.of() : List.of(value);
      intent = new Intent(evaluation.own(), anchor, evaluation.header().gateway(), at, values);
    } else {
      intent = onlyLocks ? own : own.with(value, at).pruned(evaluation.header().liveSequences());
    }
    if (evaluation.replacesExclusiveLock(write.index())) {
      intent = intent.asExclusive();
    }
    evaluation.writer.foundIntent(write.key(), own);
    evaluation.writer.intent(write.key(), intent);
    return intent.timestamp();
  }

  /// Commits the writes in place, without intents (one phase).
  static void commit(BatchEvaluation evaluation, List<PlannedWrite> writes, Timestamp at) {
    for (PlannedWrite write : writes) {
      evaluation.writer.version(write.key(), at, evaluation.own(), write.value());
      if (write.ownIntent() != null) {
        evaluation.writer.removeIntent(write.key());
      }
    }
  }
}
