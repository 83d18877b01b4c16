package io.massifdb.rangestore.evaluation;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.CoordinatorStatus;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.RecordState;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.rangestore.encoding.LocalKeys;
import io.massifdb.rangestore.lease.TimestampCache;
import io.massifdb.rangestore.mvcc.TransactionRecord;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Evaluates pushes, recoveries, decisions, heartbeats and removals of a transaction's record
/// (R10). [CommitEvaluation] handles the coordinator's commit and abort. Everything runs under the
/// record's latch, and every change is a compare-and-set on the status and C.
public final class RecordEvaluation {
  Answer push(BatchEvaluation evaluation, Request.PushTransaction push) {
    Key anchor = push.anchor();
    TransactionId pushee = push.pushee();
    Key recordKey = LocalKeys.record(anchor, pushee);
    TransactionRecord record = evaluation.reader.record(anchor, pushee);
    RecordState state =
        switch (record) {
          case null -> absent(evaluation, push, recordKey);
          case TransactionRecord.Pending pending -> pending(evaluation, push, recordKey, pending);
          case TransactionRecord.Prepared _ -> raiseFloor(evaluation, recordKey, push.pushTo());
          case TransactionRecord.Staging staging ->
              new RecordState.Staging(
                  staging.at(),
                  staging.writes(),
                  staging.flushed(),
                  evaluation.lease.liveness().isSilent(recordKey) || isGone(push.coordinator()));
          case TransactionRecord.Committed committed -> new RecordState.Committed(committed.at());
          case TransactionRecord.Aborted _ -> new RecordState.Aborted();
        };
    return new Answer.State(state);
  }

  private static boolean isGone(CoordinatorStatus coordinator) {
    return switch (coordinator) {
      case ALIVE, SILENT -> false;
      case UNREACHABLE, ENDED -> true;
    };
  }

  private static RecordState pending(
      BatchEvaluation evaluation,
      Request.PushTransaction push,
      Key recordKey,
      TransactionRecord.Pending pending) {
    // A transaction that flushed writes may still return results while its heartbeats are trusted
    // (scenario F28), so it outlives an unreachable gateway until that trust has ended. A finishing
    // one reads no more.
    boolean gone =
        switch (push.coordinator()) {
          case ALIVE, SILENT -> false;
          case UNREACHABLE ->
              pending.finishing() || evaluation.lease.liveness().isPastTrust(recordKey);
          case ENDED -> true;
        };
    if (push.mayAbort() && (gone || evaluation.lease.liveness().isSilent(recordKey))) {
      return abort(evaluation, push.anchor(), push.pushee());
    }
    // A finishing record keeps its F, so floors no longer apply to it.
    return pending.finishing()
        ? new RecordState.Pending(Timestamp.ZERO, true)
        : raiseFloor(evaluation, recordKey, push.pushTo());
  }

  private static RecordState raiseFloor(BatchEvaluation evaluation, Key recordKey, Timestamp to) {
    TimestampCache cache = evaluation.lease.cache();
    if (to.isAfter(cache.floor(recordKey))) {
      cache.add(KeySpan.of(recordKey), to, null);
    }
    return new RecordState.Pending(cache.floor(recordKey), false);
  }

  /// The floor keeps a late or repeated request from staging the transaction again (R18).
  Answer reopen(BatchEvaluation evaluation, Request.ReopenTransaction reopen) {
    Key anchor = reopen.anchor();
    TransactionId transaction = reopen.transaction();
    RecordState state =
        stateOf(evaluation, anchor, transaction, evaluation.reader.record(anchor, transaction));
    boolean reopens =
        switch (state) {
          case RecordState.Absent _ -> true;
          case RecordState.Pending pending -> pending.finishing();
          case RecordState.Staging staging ->
              reopen.lacksWrite() && staging.at().equals(reopen.at());
          case RecordState.Prepared _,
              RecordState.Committed _,
              RecordState.Aborted _,
              RecordState.Unknown _ ->
              false;
        };
    if (!reopens) {
      return new Answer.State(state);
    }
    evaluation.writer.record(
        anchor, transaction, new TransactionRecord.Pending(false, reopen.at()));
    return new Answer.State(
        raiseFloor(evaluation, LocalKeys.record(anchor, transaction), reopen.at()));
  }

  /// A commit takes its timestamp under the record's latch. That puts it above every floor, so no
  /// reader can delay it (R15).
  Answer decide(BatchEvaluation evaluation, Request.DecidePrepared decide) {
    Key anchor = decide.anchor();
    TransactionId transaction = decide.transaction();
    TransactionRecord record = evaluation.reader.record(anchor, transaction);
    if (decide.decision() == Request.DecidePrepared.Decision.COMMIT
        && record instanceof TransactionRecord.Prepared prepared) {
      Timestamp at = evaluation.fresh.get();
      evaluation.writer.record(
          anchor, transaction, new TransactionRecord.Committed(at, prepared.spans()));
      return new Answer.Committed(at);
    }
    if (decide.decision() == Request.DecidePrepared.Decision.ROLLBACK
        && (record instanceof TransactionRecord.Prepared
            || record instanceof TransactionRecord.Pending)) {
      var _ = abort(evaluation, anchor, transaction);
      return new Answer.Aborted();
    }
    return new Answer.State(stateOf(evaluation, anchor, transaction, record));
  }

  private static RecordState stateOf(
      BatchEvaluation evaluation,
      Key anchor,
      TransactionId transaction,
      @Nullable TransactionRecord record) {
    return switch (record) {
      case null ->
          Objects.requireNonNullElse(
              trace(evaluation, anchor, transaction), new RecordState.Absent());
      case TransactionRecord.Staging staging ->
          new RecordState.Staging(staging.at(), staging.writes(), staging.flushed(), false);
      case TransactionRecord.Pending pending ->
          new RecordState.Pending(Timestamp.ZERO, pending.finishing());
      case TransactionRecord.Prepared prepared -> new RecordState.Prepared(prepared.spans());
      case TransactionRecord.Committed committed -> new RecordState.Committed(committed.at());
      case TransactionRecord.Aborted _ -> new RecordState.Aborted();
    };
  }

  /// A transaction without a record is alive until it has been silent for the timeout since the
  /// first inquiry (scenario F10).
  private static RecordState absent(
      BatchEvaluation evaluation, Request.PushTransaction push, Key recordKey) {
    RecordState trace = trace(evaluation, push.anchor(), push.pushee());
    if (trace != null) {
      return trace;
    }
    boolean silent = evaluation.lease.liveness().isSilent(recordKey) || isGone(push.coordinator());
    return push.mayAbort() && silent
        ? abort(evaluation, push.anchor(), push.pushee())
        : new RecordState.Absent();
  }

  /// For a transaction without a record, returns Committed if the anchor has its version, Unknown
  /// if it is too old to tell, and otherwise null.
  private static @Nullable RecordState trace(
      BatchEvaluation evaluation, Key anchor, TransactionId transaction) {
    Timestamp committed = evaluation.reader.ownVersion(anchor, transaction);
    if (committed != null) {
      return new RecordState.Committed(committed);
    }
    Timestamp threshold = evaluation.state().traceThreshold();
    boolean tooOld =
        threshold.isAfter(Timestamp.ZERO) && transaction.begin().compareTo(threshold) <= 0;
    return tooOld ? new RecordState.Unknown() : null;
  }

  private static RecordState abort(
      BatchEvaluation evaluation, Key anchor, TransactionId transaction) {
    evaluation.writer.record(anchor, transaction, new TransactionRecord.Aborted());
    evaluation.lease.liveness().forget(LocalKeys.record(anchor, transaction));
    return new RecordState.Aborted();
  }

  public Answer recover(BatchEvaluation evaluation, Request.RecoverTransaction recover) {
    Key anchor = recover.anchor();
    TransactionId transaction = recover.transaction();
    TransactionRecord record = evaluation.reader.record(anchor, transaction);
    if (!(record instanceof TransactionRecord.Staging staging)
        || !staging.at().equals(recover.stagedAt())) {
      return new Answer.State(stateOf(evaluation, anchor, transaction, record));
    }
    if (!recover.allInPlace()) {
      return new Answer.State(abort(evaluation, anchor, transaction));
    }
    evaluation.writer.record(anchor, transaction, CommitEvaluation.committed(staging));
    return new Answer.State(new RecordState.Committed(staging.at()));
  }

  Answer heartbeat(BatchEvaluation evaluation, Request.HeartbeatTransaction heartbeat) {
    TransactionRecord record =
        evaluation.reader.record(heartbeat.anchor(), heartbeat.transaction());
    return switch (record) {
      case TransactionRecord.Aborted _ -> new Answer.Aborted();
      case TransactionRecord.Committed committed -> new Answer.AlreadyCommitted(committed.at());
      case TransactionRecord.Pending _ -> heard(evaluation, heartbeat);
      case TransactionRecord.Staging _ -> heard(evaluation, heartbeat);
      case TransactionRecord.Prepared _ -> new Answer.Done();
      case null -> absentHeartbeat(evaluation, heartbeat);
    };
  }

  /// The record is not created yet, or was removed. An ABORTED record is removed only when it can
  /// never be created again, which a returning coordinator must learn (scenario F28).
  private static Answer absentHeartbeat(
      BatchEvaluation evaluation, Request.HeartbeatTransaction heartbeat) {
    return switch (trace(evaluation, heartbeat.anchor(), heartbeat.transaction())) {
      case RecordState.Committed(Timestamp at) -> new Answer.AlreadyCommitted(at);
      case RecordState.Unknown _ -> new Answer.Aborted();
      case null -> heard(evaluation, heartbeat);
      case RecordState.Absent _,
          RecordState.Pending _,
          RecordState.Staging _,
          RecordState.Prepared _,
          RecordState.Aborted _ ->
          throw new AssertionError("no trace of a record says that");
    };
  }

  private static Answer heard(BatchEvaluation evaluation, Request.HeartbeatTransaction heartbeat) {
    Key record = LocalKeys.record(heartbeat.anchor(), heartbeat.transaction());
    evaluation.lease.liveness().heard(record);
    return new Answer.Done();
  }

  /// Removes a COMMITTED record, whose intents must be resolved, or an ABORTED one whose B is at or
  /// below the record threshold.
  public Answer remove(BatchEvaluation evaluation, Request.RemoveRecord remove) {
    TransactionRecord record = evaluation.reader.record(remove.anchor(), remove.transaction());
    return switch (record) {
      case null -> new Answer.Done();
      case TransactionRecord.Committed _ -> removed(evaluation, remove);
      case TransactionRecord.Aborted _ -> {
        Timestamp threshold = evaluation.state().recordThreshold();
        boolean may = remove.transaction().begin().compareTo(threshold) <= 0;
        yield may ? removed(evaluation, remove) : new Answer.Done();
      }
      case TransactionRecord.Pending _, TransactionRecord.Staging _, TransactionRecord.Prepared _ ->
          evaluation.refuse(Answer.Reason.INVALID, "the transaction has not ended");
    };
  }

  private static Answer removed(BatchEvaluation evaluation, Request.RemoveRecord remove) {
    evaluation.writer.removeRecord(remove.anchor(), remove.transaction());
    evaluation.lease.liveness().forget(LocalKeys.record(remove.anchor(), remove.transaction()));
    return new Answer.Done();
  }
}
