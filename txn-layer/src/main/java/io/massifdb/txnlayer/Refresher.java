package io.massifdb.txnlayer;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.txnlayer.ReadSpans.ReadSpan;
import io.massifdb.txnlayer.routing.Cancellation;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Makes what was read valid at a later timestamp, or finds that it changed (R5). A point whose row
 * is also written with its S needs none: its write is refused if the row changed. Confined to the
 * transaction's thread.
 */
final class Refresher {
  private final TransactionState state;

  Refresher(TransactionState state) {
    this.state = state;
  }

  /** True when every read is valid at {@code to}; throws when that could not be found out. */
  boolean refresh(Timestamp to, @Nullable Cancellation cancellation) {
    return refresh(to, false, cancellation);
  }

  /**
   * As {@link #refresh}, for a commit: rows whose write validates them are left out. Their intents
   * are (or will be, in the same round) refused if a newer version exists.
   */
  boolean refreshForCommit(Timestamp to) {
    return refresh(to, true, null);
  }

  private boolean refresh(
      Timestamp to, boolean writesValidate, @Nullable Cancellation cancellation) {
    List<Request> requests = new ArrayList<>();
    for (ReadSpan read : state.reads.all()) {
      if (read.validAt().isBefore(to) && !(writesValidate && isValidatedByWrite(read))) {
        requests.add(new Request.Refresh(read.span(), read.validAt(), to));
      }
    }
    if (!(requests.isEmpty() || areUnchanged(requests, cancellation))
        || !areStillPresent(to, cancellation)) {
      return false;
    }
    if (!writesValidate) {
      state.reads.allValidAt(to);
    }
    return true;
  }

  private boolean areUnchanged(List<Request> refreshes, @Nullable Cancellation cancellation) {
    Gateway gateway = state.gateway;
    return isValid(
        new SpanSweep(
                gateway.sender(), state.header(), gateway.limits().requestBudget(), cancellation)
            .run(refreshes));
  }

  /**
   * Read again, beneath the transaction's own writes; as any read, that keeps deletions above it.
   */
  private boolean areStillPresent(Timestamp at, @Nullable Cancellation cancellation) {
    List<Request> requests = new ArrayList<>();
    state.present.forEach((key, seen) -> {
      if (seen.isBefore(at)) {
        requests.add(new Request.Get(key, LockStrength.NONE, WaitPolicy.WAIT));
      }
    });
    return requests.isEmpty()
        || areValid(
            new TransactionHeader(state.id(), state.anchor(), state.gateway.self(), at, 0),
            requests,
            cancellation);
  }

  private boolean areValid(
      TransactionHeader header, List<Request> requests, @Nullable Cancellation cancellation) {
    return state
        .gateway
        .sender()
        .sendAcross(header, requests, state.gateway.limits().requestBudget(), cancellation)
        .stream()
        .allMatch(routed -> isValid(routed.answer()));
  }

  private static boolean isValid(Answer answer) {
    if (answer instanceof Answer.Done) {
      return true;
    }
    if (answer instanceof Answer.Value row) {
      return row.value() != null;
    }
    if (answer instanceof Answer.Unknown(String message)) {
      throw new TransactionUnavailableException(message);
    }
    if (!(answer instanceof Answer.Refused refused)) {
      throw new AssertionError("a refresh was answered " + answer);
    }
    return switch (refused.reason()) {
      case CONFLICT, NEWER_VERSION, TOO_OLD, LOCK_TIMEOUT, LOCK_NOT_AVAILABLE -> false;
      case DEADLOCK, ABORTED, DESCRIPTOR_EXPIRED, DEADLINE, CANCELLED, TOO_LARGE, INVALID ->
          throw Refusals.exception(refused);
    };
  }

  /** Is the span a point whose buffered write carries an S at or below the read's? */
  boolean isValidatedByWrite(ReadSpan read) {
    KeySpan span = read.span();
    if (!span.isPoint()) {
      return false;
    }
    WriteBuffer.Write write = state.buffer.visible(span.start(), Integer.MAX_VALUE);
    if (write == null) {
      return false;
    }
    Timestamp readAt = write.readAt();
    return readAt != null && !readAt.isAfter(read.validAt());
  }
}
