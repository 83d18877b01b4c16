package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.rangestore.concurrency.ConcurrencyControl;
import io.massifdb.rangestore.concurrency.LatchSpan;
import io.massifdb.rangestore.evaluation.BatchEvaluation;
import io.massifdb.rangestore.evaluation.IntentEvaluation;
import io.massifdb.rangestore.evaluation.RecordEvaluation;
import io.massifdb.rangestore.mvcc.LocalKeys;
import io.massifdb.rangestore.replication.ProposalOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Piggybacks the cleanup of announced commits on the commands that a busy range proposes anyway.
/// No client waits for that cleanup, so a piggybacked request never waits for a latch. Requests
/// that find no command in time are executed as their own batch. Thread-safe.
final class PiggybackedCleanup {
  private static final Duration PATIENCE = Duration.ofMillis(30);

  /// The most requests that join one command, and the largest batch that may wait for one.
  private static final int RIDERS_MAX = 256;

  private static final int COMMAND_BYTES_MAX = 64 << 10;

  private final Replica replica;
  private final RecordEvaluation records = new RecordEvaluation();
  private final Queue<PendingRequest> waiting = new ConcurrentLinkedQueue<>();
  private volatile long lastCommandNanos;
  private volatile long commandBeforeNanos;

  /// The answer is null if the request has to be executed by itself.
  private record PendingRequest(Request request, CompletableFuture<@Nullable Answer> answer) {}

  /// A request that was evaluated into a command, with the latch that it holds until that ends.
  private record Attached(
      PendingRequest rider, Answer answer, ConcurrencyControl.@Nullable Guard latch) {}

  PiggybackedCleanup(Replica replica) {
    this.replica = replica;
    lastCommandNanos = nanos() - PATIENCE.toNanos();
    commandBeforeNanos = lastCommandNanos;
  }

  /// Whether the batch is such clean-up, and a command is likely to come.
  boolean accepts(BatchRequest batch) {
    return batch.transaction() == null
        && batch.requests().size() <= RIDERS_MAX
        && nanos() - commandBeforeNanos < PATIENCE.toNanos()
        && areIndependent(batch.requests())
        && replica.mismatch(batch) == null;
  }

  /// Requests may join different commands, so a batch must not hold two steps of one transaction.
  private boolean areIndependent(List<Request> requests) {
    Map<TransactionId, Class<?>> steps = new HashMap<>();
    for (Request request : requests) {
      TransactionId transaction = cleanedUp(request);
      if (transaction == null
          || replica.services().intents().announced().find(transaction) == null
          || !steps.computeIfAbsent(transaction, _ -> request.getClass()).isInstance(request)) {
        return false;
      }
    }
    return true;
  }

  private static @Nullable TransactionId cleanedUp(Request request) {
    return switch (request) {
      case Request.RecoverTransaction recover when recover.allInPlace() -> recover.transaction();
      case Request.ResolveIntent resolve when resolve.span().isPoint() -> resolve.transaction();
      case Request.RemoveRecord remove -> remove.transaction();
      default -> null;
    };
  }

  BatchResult execute(BatchRequest batch, Deadline deadline) throws InterruptedException {
    List<PendingRequest> riders =
        batch.requests().stream()
            .map(it -> new PendingRequest(it, new CompletableFuture<>()))
            .toList();
    waiting.addAll(riders);
    try {
      var _ =
          replica
              .services()
              .clock()
              .await(
                  CompletableFuture.allOf(
                      riders.stream()
                          .map(PendingRequest::answer)
                          .toArray(CompletableFuture<?>[]::new)),
                  deadline.remainingUpTo(PATIENCE));
    } finally {
      // A request that is already in flight is executed again, which is harmless.
      riders.forEach(rider -> rider.answer().complete(null));
      waiting.removeIf(rider -> rider.answer().isDone());
    }
    List<Request> left =
        riders.stream()
            .filter(it -> it.answer().join() == null)
            .map(PendingRequest::request)
            .toList();
    BatchResult result =
        left.isEmpty()
            ? new BatchResult.Answers(List.of())
            : new BatchExecution(
                    replica,
                    new BatchRequest(
                        batch.range(), batch.epoch(), null, left, batch.budgetMillis()),
                    deadline)
                .run();
    if (!(result instanceof BatchResult.Answers executed)) {
      return result;
    }
    Iterator<Answer> ofLeft = executed.answers().iterator();
    List<Answer> answers = new ArrayList<>(riders.size());
    for (PendingRequest rider : riders) {
      answers.add(Objects.requireNonNullElseGet(rider.answer().join(), ofLeft::next));
    }
    return new BatchResult.Answers(answers);
  }

  /// Adds waiting requests to the writes of an evaluation, and then proposes its command.
  CompletableFuture<ProposalOutcome> attachAndPropose(
      BatchEvaluation turn, Supplier<CompletableFuture<ProposalOutcome>> command) {
    commandBeforeNanos = lastCommandNanos;
    lastCommandNanos = nanos();
    if (waiting.isEmpty()) {
      return command.get();
    }
    List<Attached> seats = new ArrayList<>();
    try {
      attachWaiting(turn, seats);
      CompletableFuture<ProposalOutcome> proposal = command.get();
      var _ = proposal.whenComplete((outcome, _) -> finish(seats, outcome));
      return proposal;
    } catch (RuntimeException e) {
      finish(seats, null);
      throw e;
    }
  }

  private void attachWaiting(BatchEvaluation turn, List<Attached> seats) {
    List<PendingRequest> later = new ArrayList<>();
    while (seats.size() + later.size() < RIDERS_MAX
        && turn.writer.batch().sizeBytes() < COMMAND_BYTES_MAX) {
      PendingRequest rider = waiting.poll();
      if (rider == null) {
        break;
      }
      if (rider.answer().isDone() || !turn.state().span().contains(rider.request().span())) {
        rider.answer().complete(null);
        continue;
      }
      Attached seat = attach(turn, rider);
      if (seat == null) {
        later.add(rider);
      } else {
        seats.add(seat);
      }
    }
    waiting.addAll(later);
  }

  /// Returns null if the request should try the next command.
  private @Nullable Attached attach(BatchEvaluation turn, PendingRequest rider) {
    return switch (rider.request()) {
      case Request.RecoverTransaction recover ->
          latched(
              rider,
              LocalKeys.record(recover.anchor(), recover.transaction()),
              () -> records.recover(turn, recover));
      // A refusal no longer discards the command at this point, and writes nothing itself.
      case Request.RemoveRecord remove ->
          latched(
              rider,
              LocalKeys.record(remove.anchor(), remove.transaction()),
              () -> records.remove(turn, remove));
      case Request.ResolveIntent resolve -> resolution(turn, rider, resolve);
      default -> throw new AssertionError("no clean-up: " + rider.request());
    };
  }

  private @Nullable Attached resolution(
      BatchEvaluation turn, PendingRequest rider, Request.ResolveIntent resolve) {
    Key key = resolve.span().start();
    // A resolved intent never comes back, so a hot row need not be latched.
    if (!IntentEvaluation.hasIntent(turn, resolve)) {
      return new Attached(rider, IntentEvaluation.removeReceipt(turn, resolve), null);
    }
    // A transaction that has locked the row is about to resolve the intent, and would have to wait
    // for the latch.
    return replica
                .concurrency()
                .firstBlocked(resolve.transaction(), List.of(key), LockStrength.SHARED)
            != null
        ? null
        : latched(rider, key, () -> IntentEvaluation.resolve(turn, resolve));
  }

  private @Nullable Attached latched(PendingRequest rider, Key key, Supplier<Answer> evaluation) {
    ConcurrencyControl.Guard latch = replica.concurrency().tryAcquire(LatchSpan.write(key));
    if (latch == null) {
      return null;
    }
    try {
      return new Attached(rider, evaluation.get(), latch);
    } catch (RuntimeException e) {
      latch.release();
      throw e;
    }
  }

  private void finish(List<Attached> seats, @Nullable ProposalOutcome outcome) {
    boolean done = isApplied(outcome);
    for (Attached seat : seats) {
      if (seat.rider().request() instanceof Request.ResolveIntent resolve) {
        replica.concurrency().release(resolve.transaction(), resolve.span());
      }
      if (seat.latch() != null) {
        seat.latch().release();
      }
      seat.rider().answer().complete(done ? seat.answer() : null);
    }
  }

  private static boolean isApplied(@Nullable ProposalOutcome outcome) {
    return outcome instanceof ProposalOutcome.Applied applied && applied.result() == null;
  }

  private long nanos() {
    return replica.services().clock().monotonicNanos();
  }
}
