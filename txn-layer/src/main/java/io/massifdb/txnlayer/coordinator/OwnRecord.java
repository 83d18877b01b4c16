package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.CommitForm;
import io.massifdb.kvapi.CoordinatorStatus;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.RecordState;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.StagedWrite;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.txnlayer.TransactionOutcome;
import io.massifdb.txnlayer.routing.RoutedAnswer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Commits or aborts a coordinator's own transaction record, and determines the outcome after lost
/// replies (R10). The allowed way depends on what was sent last:
///
/// - After a one-phase commit or a PENDING record, [#abort] writes ABORTED at the anchor, unless it
///   finds the transaction's own version or COMMITTED there.
/// - After STAGING, [#recover] runs the usual recovery. It queries all staged writes, which leaves
///   a barrier at a missing one, and then changes the record by compare-and-set.
///
/// These calls cannot be cancelled: once a commit may have happened, its outcome must be
/// determined.
final class OwnRecord {
  private static final Backoff RETRY =
      Backoff.constant("transaction-record", Duration.ofMillis(50));
  private static final Duration ROUND = Duration.ofSeconds(5);

  private final Gateway gateway;
  private final TransactionHeader header;
  private final Key anchor;
  private final List<KeySpan> written;

  OwnRecord(Gateway gateway, TransactionHeader header, Key anchor, List<KeySpan> written) {
    this.gateway = gateway;
    this.header = header;
    this.anchor = anchor;
    this.written = written;
  }

  /// Tries to abort the record, and reports a commit that came first.
  TransactionOutcome abort() {
    Deadline deadline = deadline();
    TransactionOutcome outcome =
        new TransactionOutcome.Unknown("no reply from the transaction's record");
    while (!deadline.hasPassed()) {
      outcome = outcome(sendAbort(deadline.remaining()));
      if (!(outcome instanceof TransactionOutcome.Unknown) || !RETRY.tryPause(deadline, 1)) {
        return outcome;
      }
    }
    return outcome;
  }

  private Answer sendAbort(Duration budget) {
    CommitForm form = new CommitForm.Abort(written);
    return gateway
        .sender()
        .send(header, List.of(new Request.EndTransaction(anchor, form)), budget)
        .getFirst();
  }

  static TransactionOutcome outcome(Answer answer) {
    if (answer instanceof Answer.Aborted) {
      return new TransactionOutcome.Aborted();
    }
    if (answer instanceof Answer.Committed(Timestamp at)) {
      return new TransactionOutcome.Committed(at);
    }
    if (answer instanceof Answer.AlreadyCommitted(Timestamp at)) {
      return new TransactionOutcome.Committed(at);
    }
    if (answer instanceof Answer.Refused(Answer.Reason reason, String _)
        && reason == Answer.Reason.ABORTED) {
      return new TransactionOutcome.Aborted();
    }
    return new TransactionOutcome.Unknown(String.valueOf(answer));
  }

  /// Determines the outcome after STAGING may have been written.
  TransactionOutcome recover() {
    Deadline deadline = deadline();
    TransactionOutcome outcome =
        new TransactionOutcome.Unknown("no reply from the transaction's record");
    while (!deadline.hasPassed()) {
      outcome = recoverOnce(deadline.remainingUpTo(ROUND));
      if (!(outcome instanceof TransactionOutcome.Unknown) || !RETRY.tryPause(deadline, 1)) {
        return outcome;
      }
    }
    return outcome;
  }

  private TransactionOutcome recoverOnce(Duration budget) {
    TransactionId id = header.id();
    // The push aborts the transaction unless it is staged. A separate abort could overwrite a
    // STAGING record that arrived in between, and whose commit a delegate has announced.
    Request ask =
        new Request.PushTransaction(anchor, id, Timestamp.ZERO, true, CoordinatorStatus.ENDED);
    Answer answer = gateway.sender().send(ask, budget);
    if (!(answer instanceof Answer.State(RecordState state))) {
      return new TransactionOutcome.Unknown(String.valueOf(answer));
    }
    return switch (state) {
      case RecordState.Committed(Timestamp at) -> new TransactionOutcome.Committed(at);
      case RecordState.Aborted() -> new TransactionOutcome.Aborted();
      case RecordState.Unknown() ->
          new TransactionOutcome.Unknown("the record is too old to be known");
      case RecordState.Absent _, RecordState.Pending _, RecordState.Prepared _ ->
          new TransactionOutcome.Unknown("the record was not aborted");
      case RecordState.Staging staging -> recoverStaging(staging, budget);
    };
  }

  private TransactionOutcome recoverStaging(RecordState.Staging staging, Duration budget) {
    List<Request> queries = new ArrayList<>();
    for (StagedWrite write : staging.writes()) {
      queries.add(
          new Request.QueryIntent(write.key(), header.id(), write.sequence(), staging.at()));
    }
    boolean all = true;
    for (RoutedAnswer answer : gateway.sender().sendAcross(null, queries, budget, null)) {
      if (!(answer.answer() instanceof Answer.InPlace(boolean inPlace))) {
        return new TransactionOutcome.Unknown(String.valueOf(answer.answer()));
      }
      all &= inPlace;
    }
    Request decide = new Request.RecoverTransaction(anchor, header.id(), staging.at(), all);
    Answer answer = gateway.sender().send(decide, budget);
    if (answer instanceof Answer.State(RecordState.Committed(Timestamp at))) {
      return new TransactionOutcome.Committed(at);
    }
    if (answer instanceof Answer.State(RecordState.Aborted())) {
      return new TransactionOutcome.Aborted();
    }
    return new TransactionOutcome.Unknown(String.valueOf(answer)); // the caller retries
  }

  /// Asks to change the record from PENDING or STAGING to COMMITTED, or from PENDING to PREPARED.
  /// The range may refuse or push.
  Answer end(CommitForm form) {
    return gateway
        .sender()
        .send(
            header,
            List.of(new Request.EndTransaction(anchor, form)),
            gateway.limits().requestBudget())
        .getFirst();
  }

  /// Like [#abort], after a request to prepare has got no definite answer. Returns the range's last
  /// answer, which tells if the record is PREPARED.
  Answer abortUnlessPrepared() {
    Deadline deadline = deadline();
    while (true) {
      Answer answer = sendAbort(deadline.remaining());
      if (answer instanceof Answer.State
          || !(outcome(answer) instanceof TransactionOutcome.Unknown)
          || deadline.hasPassed()
          || !RETRY.tryPause(deadline, 1)) {
        return answer;
      }
    }
  }

  private Deadline deadline() {
    return Deadline.in(gateway.clock(), gateway.limits().recoveryBudget());
  }
}
