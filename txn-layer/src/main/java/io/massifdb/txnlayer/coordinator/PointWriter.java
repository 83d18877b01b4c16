package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.CommitForm;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.txnlayer.CommitAmbiguousException;
import io.massifdb.txnlayer.PointWriteResult;
import io.massifdb.txnlayer.RowMovedException;
import io.massifdb.txnlayer.TransactionAbortedException;
import io.massifdb.txnlayer.TransactionCancelledException;
import io.massifdb.txnlayer.TransactionException;
import io.massifdb.txnlayer.TransactionOutcome;
import io.massifdb.txnlayer.TransactionRetryException;
import io.massifdb.txnlayer.TransactionToken;
import io.massifdb.txnlayer.routing.SendOutcome;
import java.util.List;

/// Runs a transaction that consists of one write program: a single request reads the row, computes
/// the new one and commits (R4, R9).
///
/// If an earlier attempt of the request was lost, any answer but "one row written" is unsafe,
/// because that attempt may still arrive. The record is then aborted first, as for every one-phase
/// commit. If the abort finds a commit, the same request is sent again to fetch its output.
/// Otherwise:
///
/// - "No row written" is a success.
/// - A refusal is thrown.
/// - A failed program or a missing answer makes the caller retry. Without a lost attempt, a failed
///   program is [PointWriteResult.Declined].
///
/// Confined to the transaction's thread.
final class PointWriter {
  private final TransactionContext context;
  private final Timestamps timestamps;
  private final Key key;
  private final TransactionHeader header;

  /// Whether the range draws the write's timestamp (ADR 0143).
  private final boolean needsSnapshot;

  private final List<Request> requests;
  private final OwnRecord record;

  PointWriter(
      TransactionContext context,
      Timestamps timestamps,
      RangeDraws draws,
      Key key,
      byte[] program) {
    this.context = context;
    this.timestamps = timestamps;
    this.key = key;
    TransactionHeader offered = draws.offer(KeySpan.of(key), Integer.MAX_VALUE);
    this.needsSnapshot = offered != null;
    this.header =
        new TransactionHeader(
            timestamps.id(),
            key,
            context.gateway.self(),
            offered != null ? offered.readTimestamp() : timestamps.read());
    this.requests =
        List.of(
            new Request.PointWrite(key, program, 1, context.isolation.followsRows()),
            new Request.EndTransaction(
                key, new CommitForm.OnePhase(List.of(), false, timestamps.limit())));
    this.record = new OwnRecord(context.gateway, header, key, List.of(KeySpan.of(key)));
  }

  PointWriteResult run() {
    while (true) {
      switch (send(context.lockDeadline())) {
        case SendOutcome.Answered(List<Answer> answers, boolean afterLoss, var _) -> {
          return judge(answers, afterLoss);
        }
        case SendOutcome.Split _, SendOutcome.Lost _ -> {
          return afterLoss(lostReply());
        }
        case SendOutcome.NotDone(Answer.Reason reason, String message) -> {
          if (reason != Answer.Reason.LOCK_TIMEOUT || !context.lockTimeout().isZero()) {
            throw Refusals.exception(new Answer.Refused(reason, message));
          }
        }
      }
    }
  }

  private SendOutcome send(Deadline deadline) {
    TransactionHeader sent = needsSnapshot ? header.needingSnapshot() : header;
    return context.gateway.sender().sendToOneRange(sent, requests, deadline, context.cancellation);
  }

  private PointWriteResult judge(List<Answer> answers, boolean afterLoss) {
    Answer end = answers.getLast();
    boolean committed = end instanceof Answer.Committed || end instanceof Answer.AlreadyCommitted;
    return switch (answers.getFirst()) {
      case Answer.Rewritten(var _, long rows, byte[] output) when committed -> {
        PointWriteResult done = new PointWriteResult.Done(rows, output);
        yield rows > 0 || !afterLoss ? done : abortLostAttempt(done);
      }
      case Answer.ProgramFailed _ ->
          afterLoss ? afterLoss(lostReply()) : new PointWriteResult.Declined();
      case Answer.Outdated _ -> {
        if (afterLoss) {
          yield afterLoss(new RowMovedException());
        }
        throw new RowMovedException();
      }
      case Answer.Unknown _ -> afterLoss(lostReply());
      case Answer first -> refused(explains(end) ? end : first, end, afterLoss);
    };
  }

  /// CANCELLED only says that another request of the batch was refused, not why.
  private static boolean explains(Answer end) {
    return end instanceof Answer.Refused(Answer.Reason reason, String _)
        && reason != Answer.Reason.CANCELLED;
  }

  private PointWriteResult refused(Answer answer, Answer end, boolean afterLoss) {
    if (end instanceof Answer.Aborted) {
      throw new TransactionAbortedException("the transaction was aborted by another");
    }
    if (end instanceof Answer.Unknown) {
      return afterLoss(lostReply());
    }
    if (!(answer instanceof Answer.Refused refused)) {
      throw new AssertionError("a write program was answered " + answer + ", " + end);
    }
    if (needsSnapshot && refused.reason() == Answer.Reason.ABORTED) {
      timestamps.discardSpareIds(); // they are older than the lease too
    }
    TransactionException why = Refusals.exception(refused);
    if (afterLoss) {
      return afterLoss(why);
    }
    throw why;
  }

  /// No row was written. Aborts the record, so that a lost attempt cannot write one later.
  private PointWriteResult abortLostAttempt(PointWriteResult nothingDone) {
    return switch (record.abort()) {
      case TransactionOutcome.Aborted() -> nothingDone;
      case TransactionOutcome.Committed _ -> output();
      case TransactionOutcome.Unknown(String message) -> throw ambiguous(message);
    };
  }

  private PointWriteResult afterLoss(TransactionException otherwise) {
    return switch (record.abort()) {
      case TransactionOutcome.Aborted() -> throw otherwise;
      case TransactionOutcome.Committed _ -> output();
      case TransactionOutcome.Unknown(String message) -> throw ambiguous(message);
    };
  }

  /// Fetches the output of a committed write by sending the same request again.
  private PointWriteResult output() {
    if (send(context.deadline())
            instanceof SendOutcome.Answered(List<Answer> answers, boolean _, var _)
        && answers.getFirst() instanceof Answer.Rewritten(var _, long rows, byte[] output)) {
      return new PointWriteResult.Done(rows, output);
    }
    throw ambiguous("the statement took effect, but its result is lost");
  }

  private CommitAmbiguousException ambiguous(String message) {
    return new CommitAmbiguousException(
        new TransactionToken(header.id(), key), "the outcome of the commit is unknown: " + message);
  }

  private TransactionException lostReply() {
    return context.cancellation.isCancelled()
        ? new TransactionCancelledException("canceling statement due to user request")
        : new TransactionRetryException("the commit was lost and aborted; it had no effect");
  }
}
