package io.massifdb.txnlayer;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Departure;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.LockCondition;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.RowFate;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.WaitPolicy;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Follows a row through the changes of its key. Confined to the transaction's thread. */
record RowFollower(TransactionState state, SnapshotMover mover) {
  /**
   * Locks the row and returns its present key; null if it is gone or was skipped.
   *
   * @param searched the row may match under another key, so the statement runs again if its fate is
   *     not known
   */
  @Nullable Key follow(Departure first, LockStrength lock, WaitPolicy policy, boolean searched) {
    Departure departure = first;
    while (departure.fate() instanceof RowFate.Moved(Key to)) {
      Answer answer =
          lock(new Request.Get(to, lock, policy, LockCondition.IF_SAME_ROW), departure.at());
      if (!(answer instanceof Answer.Outdated outdated)) {
        return isLocked(answer) ? to : null;
      }
      departure = outdated.departures().getFirst();
    }
    if (departure.fate() == RowFate.Gone.TO_OTHER_PARTITION) {
      throw new RowMovedException();
    }
    if (departure.fate() == RowFate.Gone.UNKNOWN
        && searched
        && policy != WaitPolicy.SKIP_LOCKED
        && state.mayRestart.getAsBoolean()) {
      throw mover.conflict();
    }
    return null;
  }

  /** Reads at the row's arrival, so that the range tells of a later departure. */
  private Answer lock(Request.Get get, Timestamp arrival) {
    state.ahead.end();
    state.watcher.locks(get.span());
    state.advancePresent();
    return state
        .atPresent(() -> new LockingGets(state).send(state.header().at(arrival), List.of(get)))
        .getFirst()
        .answer();
  }

  private boolean isLocked(Answer answer) {
    state.failIfCancelled();
    if (answer instanceof Answer.Unknown(String message)) {
      throw new TransactionUnavailableException(message);
    }
    if (answer instanceof Answer.Refused refused
        && refused.reason() != Answer.Reason.NEWER_VERSION) {
      throw Refusals.exception(refused);
    }
    return !(answer instanceof Answer.Value row) || row.value() != null;
  }
}
