package io.massifdb.rangestore.concurrency;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.CoordinatorStatus;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.RecordState;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.StagedWrite;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.port.KvSender;
import io.massifdb.rangestore.concurrency.FinishedTransactions.Outcome;
import io.massifdb.rangestore.intents.Intent;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Learns the outcome of another transaction from its record, and recovers a silent STAGING one
/// (R10). Recovery queries each staged write under its latch, and a missing write leaves a barrier.
/// The result is stored by compare-and-set on STAGING(C), so concurrent recoveries are safe.
public final class TransactionPusher {
  private final KvSender sender;

  public TransactionPusher(KvSender sender) {
    this.sender = sender;
  }

  /// Null while the transaction has not ended, or its state is not known.
  public static @Nullable Outcome outcomeOf(@Nullable RecordState state) {
    return switch (state) {
      case RecordState.Committed committed -> new Outcome(committed.at());
      // Unknown means that no record exists or can be created, so the intents can never commit.
      case RecordState.Aborted _, RecordState.Unknown _ -> new Outcome(null);
      case RecordState.Pending _,
          RecordState.Prepared _,
          RecordState.Staging _,
          RecordState.Absent _ ->
          null;
      case null -> null;
    };
  }

  /// Pushes the transaction, recovers it if needed, and returns its state. Returns null if that
  /// failed.
  public @Nullable RecordState push(
      Intent intent, Timestamp pushTo, CoordinatorStatus coordinator, Duration budget) {
    return push(intent.anchor(), intent.transaction(), pushTo, coordinator, budget);
  }

  public @Nullable RecordState push(
      Key anchor, TransactionId transaction, Timestamp pushTo, Duration budget) {
    return push(anchor, transaction, pushTo, CoordinatorStatus.ALIVE, budget);
  }

  private @Nullable RecordState push(
      Key anchor,
      TransactionId transaction,
      Timestamp pushTo,
      CoordinatorStatus coordinator,
      Duration budget) {
    Answer answer =
        sender.send(
            new Request.PushTransaction(anchor, transaction, pushTo, true, coordinator), budget);
    if (!(answer instanceof Answer.State state)) {
      return null;
    }
    return state.state() instanceof RecordState.Staging staging && staging.silent()
        ? recover(anchor, transaction, staging, budget)
        : state.state();
  }

  /// Returns false also if the record does not answer.
  public boolean isPrepared(Intent intent, Duration budget) {
    return sender.send(
                new Request.DecidePrepared(
                    intent.anchor(), intent.transaction(), Request.DecidePrepared.Decision.NONE),
                budget)
            instanceof Answer.State(RecordState state)
        && state instanceof RecordState.Prepared;
  }

  private @Nullable RecordState recover(
      Key anchor, TransactionId transaction, RecordState.Staging staging, Duration budget) {
    Boolean allInPlace = areAllInPlace(transaction, staging, budget);
    if (allInPlace == null) {
      return null;
    }
    Answer answer =
        sender.send(
            new Request.RecoverTransaction(anchor, transaction, staging.at(), allInPlace), budget);
    return answer instanceof Answer.State state ? state.state() : null;
  }

  /// Returns null if a range did not answer. A missing write leaves a barrier.
  private @Nullable Boolean areAllInPlace(
      TransactionId transaction, RecordState.Staging staging, Duration budget) {
    for (StagedWrite write : staging.writes()) {
      Answer answer =
          sender.send(
              new Request.QueryIntent(write.key(), transaction, write.sequence(), staging.at()),
              budget);
      if (!(answer instanceof Answer.InPlace found)) {
        return null;
      }
      if (!found.inPlace()) {
        return false;
      }
    }
    return true;
  }

  /// Lets readers pass the intents of a commit that has a write waiting (R18). Best effort.
  public void reopen(Key anchor, TransactionId transaction, Timestamp at, Duration budget) {
    Answer answer =
        sender.send(new Request.ReopenTransaction(anchor, transaction, at, false), budget);
    if (answer instanceof Answer.State(RecordState.Staging staging)
        && Boolean.FALSE.equals(areAllInPlace(transaction, staging, budget))) {
      var _ =
          sender.send(
              new Request.ReopenTransaction(anchor, transaction, staging.at(), true), budget);
    }
  }
}
