package io.massifdb.txnlayer.routing;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.Contention;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Waits;
import io.massifdb.kvapi.admission.WaitAccount;
import io.massifdb.kvapi.admission.WaitEvent;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.port.RangeClient;
import io.massifdb.kvapi.seam.Clock;
import java.time.Duration;
import java.util.List;

/// Charges the waits that a range reports for a batch to the session that sent it.
final class WaitReports {
  private WaitReports() {}

  /// Sends one attempt of a batch.
  static BatchResult send(
      RangeClient.Tries tries,
      NodeId node,
      BatchRequest batch,
      RangeDescriptor range,
      Duration timeout,
      Clock clock) {
    WaitAccount account = Work.waits();
    WaitEvent event = batch.isReadOnly() ? WaitEvent.RANGE_READ : WaitEvent.RANGE_WRITE;
    long begun = account.begin(event);
    long sentNanos = clock.monotonicNanos();
    Waits spent = Waits.NONE;
    try {
      BatchResult result = tries.send(node, batch, timeout, range);
      boolean waitsOn = false;
      if (result instanceof BatchResult.Answers answers) {
        spent = within(answers.waits(), sentNanos, clock);
        waitsOn = note(account, batch, answers, clock);
      }
      WaitAccount.LongWait before = account.longWait();
      if (!waitsOn && before != null && covers(batch, before.contention().key())) {
        account.endLongWait();
      }
      return result;
    } finally {
      account.end(event, begun, spent);
    }
  }

  /// Caps the reported lock wait at the time that has passed here, since the leaseholder's clock
  /// may run faster.
  private static Waits within(Waits told, long sentNanos, Clock clock) {
    if (told.lockNanos() == 0) {
      return told;
    }
    long left = clock.monotonicNanos() - sentNanos - told.consensusNanos() - told.oracleNanos();
    return new Waits(
        Math.clamp(left, 0, told.lockNanos()), told.consensusNanos(), told.oracleNanos());
  }

  /// Records the contention, and returns whether the batch will keep waiting for a lock.
  private static boolean note(
      WaitAccount account, BatchRequest batch, BatchResult.Answers result, Clock clock) {
    if (result.contention().isEmpty()) {
      noteUnexplained(account, batch.requests(), result.answers());
      return false;
    }
    result.contention().forEach(account::recordConflict);
    Contention last = result.contention().getLast();
    boolean waitsOn =
        last.kind() == Contention.Kind.GAVE_UP
            && isRefused(result.answers().getFirst(), Answer.Reason.DEADLINE);
    if (waitsOn) {
      account.continueLongWait(last, clock.wallMillis());
    }
    return waitsOn;
  }

  /// Takes the conflicting key from a point request if the range has not reported it.
  private static void noteUnexplained(
      WaitAccount account, List<Request> requests, List<Answer> answers) {
    for (int i = 0; i < Math.min(answers.size(), requests.size()); i++) {
      Answer answer = answers.get(i);
      if (answer.equals(Answer.Refused.LOCK_LOST)) {
        return; // no other transaction is to blame
      }
      if (isRefused(answer, Answer.Reason.CONFLICT)
          || isRefused(answer, Answer.Reason.NEWER_VERSION)) {
        Request request = requests.get(i);
        boolean isRow = request.span().isPoint() && !(request instanceof Request.EndTransaction);
        account.recordConflict(Contention.changed(isRow ? request.span().start() : Key.MIN, null));
        return;
      }
    }
  }

  private static boolean isRefused(Answer answer, Answer.Reason reason) {
    return answer instanceof Answer.Refused refused && refused.reason() == reason;
  }

  private static boolean covers(BatchRequest batch, Key key) {
    return batch.transaction() != null
        && batch.requests().stream().anyMatch(request -> request.span().contains(key));
  }
}
