package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.txnlayer.ConditionFailedException;
import io.massifdb.txnlayer.TransactionException;
import io.massifdb.txnlayer.routing.RoutedAnswer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The combined result of one round of writes, which may include the request to the record.
sealed interface WriteRoundResult {
  /// The attempt is committed: by this round, by an earlier copy of it, or by a recovery.
  record Committed(Timestamp at) implements WriteRoundResult {}

  /// Every write is in place at or below `highest`.
  ///
  /// @param staged whether the STAGING record was written
  record InPlace(Timestamp highest, boolean staged) implements WriteRoundResult {}

  record Aborted() implements WriteRoundResult {}

  /// At least one write or the record was definitely refused; the exception says why.
  record Refused(TransactionException why) implements WriteRoundResult {}

  /// Nothing was refused, but at least one answer is unknown.
  record Unknown(String message) implements WriteRoundResult {}

  /// Combines the answers. A commit takes precedence over a refusal, and a refusal over an unknown
  /// answer.
  static WriteRoundResult of(List<RoutedAnswer> answers) {
    Timestamp highest = Timestamp.ZERO;
    boolean staged = false;
    boolean aborted = false;
    TransactionException refused = null;
    boolean refusedForGood = false;
    String unknown = null;
    for (RoutedAnswer routed : answers) {
      Answer answer = routed.answer();
      switch (answer) {
        case Answer.Committed(Timestamp at) -> {
          return new Committed(at);
        }
        case Answer.AlreadyCommitted(Timestamp at) -> {
          return new Committed(at);
        }
        case Answer.Placed(Timestamp at) -> highest = Timestamp.max(highest, at);
        case Answer.Pushed(Timestamp at) -> highest = Timestamp.max(highest, at);
        case Answer.Staged() -> staged = true;
        case Answer.Done() -> {} // the answer to CommitForm.Pending
        case Answer.Aborted() -> aborted = true;
        case Answer.ConditionFailed(byte[] existing, Key key) -> {
          refused =
              new ConditionFailedException(key != null ? key : keyOf(routed.request()), existing);
          refusedForGood = true;
        }
        case Answer.Refused refusal -> {
          // CANCELLED only says that another request of the batch was refused, not why.
          boolean explains = refusal.reason() != Answer.Reason.CANCELLED;
          if (refused == null || (explains && !refusedForGood)) {
            refused = Refusals.exception(refusal);
            refusedForGood |= explains;
          }
        }
        case Answer.Unknown(String message) -> unknown = message;
        case Answer.Value _,
            Answer.Pairs _,
            Answer.Output _,
            Answer.Rewritten _,
            Answer.ProgramFailed _,
            Answer.State _,
            Answer.InPlace _,
            Answer.Partial _,
            Answer.Size _,
            Answer.Outdated _,
            Answer.Changes _,
            Answer.Erased _,
            Answer.MetaConflict _ ->
            throw new AssertionError("a write was answered " + answer);
      }
    }
    return summed(highest, staged, aborted, refused, unknown);
  }

  private static WriteRoundResult summed(
      Timestamp highest,
      boolean staged,
      boolean aborted,
      @Nullable TransactionException refused,
      @Nullable String unknown) {
    if (aborted) {
      return new Aborted();
    }
    if (refused != null) {
      return new Refused(refused);
    }
    return unknown != null ? new Unknown(unknown) : new InPlace(highest, staged);
  }

  private static Key keyOf(Request request) {
    return request.span().start();
  }
}
