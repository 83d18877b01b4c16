package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.ScanFilter;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.txnlayer.TransactionErasures;
import io.massifdb.txnlayer.TransactionUnavailableException;
import io.massifdb.txnlayer.routing.RoutedAnswer;
import io.massifdb.txnlayer.routing.SendOutcome;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Sends a transaction's erasures, page by page (R20). Each page is a write of its own, as a flush
/// is. Confined to the transaction's thread.
final class Eraser implements TransactionErasures {
  /// A page is not cancelled in flight, since its outcome would be unknown. So each call is short.
  private static final Duration CALL_MAX = Duration.ofSeconds(3);

  private final TransactionContext context;
  private final WriteSet writes;
  private final ReadSet reads;
  private final HeldLocks locks;
  private final BufferedWrites writer;

  Eraser(
      TransactionContext context,
      WriteSet writes,
      ReadSet reads,
      HeldLocks locks,
      BufferedWrites writer) {
    this.context = context;
    this.writes = writes;
    this.reads = reads;
    this.locks = locks;
    this.writer = writer;
  }

  @Override
  public @Nullable Page eraseRows(KeySpan span, byte @Nullable [] program) {
    Page page = erase(span, program, /* listsRows= */ true);
    if (page != null) {
      KeySpan read = page.rest() == null ? span : span.before(page.rest().start());
      if (read != null) {
        ScanFilter filter = program == null ? null : new ScanFilter(program, /* wholeRows= */ true);
        reads.noteScan(read, filter, /* guard= */ false);
      }
    }
    return page;
  }

  @Override
  public @Nullable Page eraseEntries(KeySpan span, byte[] program) {
    return erase(span, program, /* listsRows= */ false);
  }

  private @Nullable Page erase(KeySpan span, byte @Nullable [] program, boolean listsRows) {
    // The record needs an anchor that the transaction has written in the ordinary way (R10).
    if (!context.gateway.isActive().test(FormatFeature.ERASURES)
        || writes.isEmpty()
        || !context.gateway.sender().writeGate().hasRoomToDelete(span.start())) {
      return null;
    }
    writer.beforeWrite(span.start());
    context.watcher().locks(span);
    writes.flush(locks);
    WriteThrough intents = writes.intents();
    TransactionHeader header = writes.header();
    int sequence = intents.beginErasure(span);
    Deadline budget = context.deadline();
    while (true) {
      context.failIfCancelled();
      KeySpan part =
          Objects.requireNonNull(span.intersect(context.locate(span.start()).descriptor().span()));
      switch (send(header, new Request.Upkeep.Erase(part, program, sequence, listsRows), budget)) {
        case SendOutcome.Answered(List<Answer> answers, boolean afterLoss, var _) -> {
          if (afterLoss) {
            intents.erasureLost(sequence);
          }
          Answer.Erased erased = erased(answers.getFirst());
          intents.erasurePlaced(erased.at());
          writes.requireAlive();
          Key reached = Objects.requireNonNullElse(erased.resume(), part.end());
          return new Page(
              erased.rows(),
              erased.visited(),
              erased.stretches(),
              erased.left(),
              span.from(reached));
        }
        case SendOutcome.Split(boolean maybeDone) -> {
          if (maybeDone) {
            intents.erasureLost(sequence);
          }
        }
        case SendOutcome.Lost(String message) -> {
          intents.erasureLost(sequence);
          if (budget.hasPassed()) {
            throw new TransactionUnavailableException(message);
          }
        }
        case SendOutcome.NotDone _ -> {
          // The ordinary requests know how long to wait, and what to report.
          return null;
        }
      }
    }
  }

  private SendOutcome send(TransactionHeader header, Request erase, Deadline budget) {
    Deadline call = Deadline.in(context.gateway.clock(), budget.remainingUpTo(CALL_MAX));
    return context.gateway.sender().sendToOneRange(header, List.of(erase), call, null);
  }

  private static Answer.Erased erased(Answer answer) {
    return switch (answer) {
      case Answer.Erased erased -> erased;
      case Answer.Refused refused -> throw Refusals.exception(refused);
      default -> throw new AssertionError("an erasure was answered " + answer);
    };
  }

  @Override
  public long estimateKeys(KeySpan span) {
    long keys = 0;
    List<Request> measure = List.of(new Request.Upkeep.MeasureSpan(span));
    for (RoutedAnswer part :
        context.gateway.sender().sendAcross(null, measure, CALL_MAX, context.cancellation)) {
      if (!(part.answer() instanceof Answer.Size size)) {
        return Long.MAX_VALUE;
      }
      keys += size.liveKeys();
    }
    return keys;
  }
}
