package io.massifdb.txnlayer.routing;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Timestamp;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The outcome of sending a batch to one range.
public sealed interface SendOutcome {
  /// The range has answered each request.
  ///
  /// @param afterLoss whether an earlier attempt was lost. It may still be in flight, and do what
  ///   these answers say was not done.
  /// @param begin the timestamp that the range allocated, if the batch began a transaction or
  ///   advanced its read timestamp
  record Answered(List<Answer> answers, boolean afterLoss, @Nullable Timestamp begin)
      implements SendOutcome {}

  /// The requests no longer lie in one range.
  ///
  /// @param maybeDone whether an earlier attempt was lost and may have been executed. The form of a
  ///   commit must then stay until its outcome is known (F11).
  record Split(boolean maybeDone) implements SendOutcome {}

  /// The call timed out or was cancelled after an attempt was lost, so the batch may have been
  /// executed.
  record Lost(String message) implements SendOutcome {}

  /// The call timed out or was cancelled without any effect. The reason is LOCK_TIMEOUT if the
  /// range kept the batch waiting for another transaction.
  record NotDone(Answer.Reason reason, String message) implements SendOutcome {}
}
