package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.RecordState;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.txnlayer.CommitAmbiguousException;
import io.massifdb.txnlayer.PreparedRecords;
import io.massifdb.txnlayer.TransactionToken;
import io.massifdb.txnlayer.TransactionUnavailableException;
import io.massifdb.txnlayer.routing.RangeSender;
import io.massifdb.txnlayer.routing.SendOutcome;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Implements [PreparedRecords]. A decision cannot be cancelled, since once it may have taken
/// effect its outcome must be determined.
final class Decisions implements PreparedRecords {
  private static final Backoff RETRY =
      Backoff.constant("transaction-record", Duration.ofMillis(50));

  private final Gateway gateway;

  Decisions(Gateway gateway) {
    this.gateway = gateway;
  }

  @Override
  public Stage stage(TransactionToken transaction) {
    Stage stage = stageOf(state(transaction));
    if (stage != Stage.PREPARING) {
      return stage;
    }
    var _ =
        ask(
            new Request.PushTransaction(
                transaction.anchor(), transaction.id(), Timestamp.ZERO, true));
    return stageOf(state(transaction));
  }

  /// A transaction has a record before it is listed, so one without a record has ended.
  private static Stage stageOf(RecordState state) {
    return switch (state) {
      case RecordState.Prepared _ -> Stage.PREPARED;
      case RecordState.Pending _, RecordState.Staging _ -> Stage.PREPARING;
      case RecordState.Committed _,
          RecordState.Aborted _,
          RecordState.Absent _,
          RecordState.Unknown _ ->
          Stage.ENDED;
    };
  }

  private RecordState state(TransactionToken transaction) {
    return ask(
        new Request.DecidePrepared(
            transaction.anchor(), transaction.id(), Request.DecidePrepared.Decision.NONE));
  }

  private RecordState ask(Request request) {
    Answer answer = gateway.sender().send(request, gateway.limits().requestBudget());
    if (answer instanceof Answer.State(RecordState state)) {
      return state;
    }
    throw unavailable(answer);
  }

  private static TransactionUnavailableException unavailable(Object answer) {
    return new TransactionUnavailableException(
        "the record of a prepared transaction does not answer: " + answer);
  }

  @Override
  public boolean decide(TransactionToken transaction, boolean commit) {
    RecordState before = state(transaction);
    Stage stage = stageOf(before);
    if (stage == Stage.ENDED || (commit && stage == Stage.PREPARING)) {
      return false;
    }
    // One that is being prepared has listed no spans. Its gateway cleans up, or whoever meets them.
    List<KeySpan> spans =
        before instanceof RecordState.Prepared prepared ? prepared.spans() : List.of();
    Request request =
        new Request.DecidePrepared(
            transaction.anchor(),
            transaction.id(),
            commit
                ? Request.DecidePrepared.Decision.COMMIT
                : Request.DecidePrepared.Decision.ROLLBACK);
    Deadline deadline = Deadline.in(gateway.clock(), gateway.limits().recoveryBudget());
    boolean maybeDone = false;
    while (true) {
      SendOutcome outcome = gateway.sender().sendToOneRange(null, List.of(request), deadline, null);
      maybeDone |=
          switch (outcome) {
            case SendOutcome.Answered answered -> answered.afterLoss();
            case SendOutcome.Split split -> split.maybeDone();
            case SendOutcome.Lost _ -> true;
            case SendOutcome.NotDone _ -> false;
          };
      switch (RangeSender.toAnswers(outcome, 1).getFirst()) {
        case Answer.Committed(Timestamp at) -> {
          return cleanUp(transaction, at, spans);
        }
        case Answer.Aborted _ -> {
          return cleanUp(transaction, null, spans);
        }
        case Answer.State(RecordState state) -> {
          return maybeDone && wasOwnDecision(transaction, commit, state, spans);
        }
        default -> {
          if (deadline.hasPassed() || !RETRY.tryPause(deadline, 1)) {
            throw maybeDone ? ambiguous(transaction) : unavailable(outcome);
          }
        }
      }
    }
  }

  /// Judges the state that a repeated request has found. The lost one may have caused it.
  private boolean wasOwnDecision(
      TransactionToken transaction, boolean commit, RecordState state, List<KeySpan> spans) {
    return switch (state) {
      case RecordState.Committed(Timestamp at) -> commit && cleanUp(transaction, at, spans);
      case RecordState.Aborted _ -> !commit && cleanUp(transaction, null, spans);
      case RecordState.Absent _,
          RecordState.Unknown _,
          RecordState.Pending _,
          RecordState.Staging _,
          RecordState.Prepared _ ->
          throw ambiguous(transaction);
    };
  }

  private static CommitAmbiguousException ambiguous(TransactionToken transaction) {
    return new CommitAmbiguousException(
        transaction, "it is unknown whether the prepared transaction has ended");
  }

  private boolean cleanUp(
      TransactionToken transaction, @Nullable Timestamp committedAt, List<KeySpan> spans) {
    gateway
        .cleanup()
        .decided(
            new TransactionHeader(
                transaction.id(), transaction.anchor(), gateway.self(), transaction.id().begin()),
            committedAt,
            spans);
    return true;
  }
}
