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
import io.massifdb.rangestore.encoding.LocalKeys;
import io.massifdb.rangestore.evaluation.BatchEvaluation;
import io.massifdb.rangestore.evaluation.IntentEvaluation;
import io.massifdb.rangestore.evaluation.RecordEvaluation;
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
  private static final long PATIENCE_NANOS_MIN = Duration.ofMillis(30).toNanos();
  private static final long PATIENCE_NANOS_MAX = Duration.ofSeconds(1).toNanos();

  /// The commands of a hot row lie several rounds apart if its clients are as far away as the
  /// followers: the lock's grant, the commit and its announcement each have to travel too.
  private static final int PATIENCE_ROUNDS = 6;

  /// The most requests that join one command, and the largest batch that may wait for one.
  private static final int ATTACHED_MAX = 256;

  private static final int COMMAND_BYTES_MAX = 64 << 10;

  private final Replica replica;
  private final RecordEvaluation records = new RecordEvaluation();
  private final Queue<PendingRequest> waiting = new ConcurrentLinkedQueue<>();
  private volatile long lastCommandNanos;
  private volatile long commandBeforeNanos;

  /// How long the last command with intents took until it was applied.
  private volatile long roundNanos;

  /// The answer is null if the request has to be executed by itself.
  private record PendingRequest(Request request, CompletableFuture<@Nullable Answer> answer) {}

  /// A request that was evaluated into a command, with the latch that it holds until that ends.
  private record Attached(
      PendingRequest pending, Answer answer, ConcurrencyControl.@Nullable Guard latch) {}

  PiggybackedCleanup(Replica replica) {
    this.replica = replica;
    lastCommandNanos = nanos() - PATIENCE_NANOS_MAX;
    commandBeforeNanos = lastCommandNanos;
  }

  /// Whether the batch is such clean-up, and a command is likely to come.
  boolean accepts(BatchRequest batch) {
    return batch.transaction() == null
        && batch.requests().size() <= ATTACHED_MAX
        && isBusy()
        && areIndependent(batch.requests())
        && replica.mismatch(batch) == null;
  }

  /// Each of the two pauses is judged by itself. A clean-up with its own command holds a hot row up
  /// for a round, which doubles the pauses. If the range then counted as quiet, every later
  /// clean-up would do the same.
  private boolean isBusy() {
    long last = lastCommandNanos;
    long patience = patienceNanos();
    return nanos() - last < patience && last - commandBeforeNanos < patience;
  }

  /// How long a request waits for a command, and how far apart those of a busy range may be.
  private long patienceNanos() {
    return Math.clamp(PATIENCE_ROUNDS * roundNanos, PATIENCE_NANOS_MIN, PATIENCE_NANOS_MAX);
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
    List<PendingRequest> pendingRequests =
        batch.requests().stream()
            .map(it -> new PendingRequest(it, new CompletableFuture<>()))
            .toList();
    waiting.addAll(pendingRequests);
    try {
      var _ =
          replica
              .services()
              .clock()
              .await(
                  CompletableFuture.allOf(
                      pendingRequests.stream()
                          .map(PendingRequest::answer)
                          .toArray(CompletableFuture<?>[]::new)),
                  deadline.remainingUpTo(Duration.ofNanos(patienceNanos())));
    } finally {
      // A request that is already in flight is executed again, which is harmless.
      pendingRequests.forEach(pending -> pending.answer().complete(null));
      waiting.removeIf(pending -> pending.answer().isDone());
    }
    List<Request> left =
        pendingRequests.stream()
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
    List<Answer> answers = new ArrayList<>(pendingRequests.size());
    for (PendingRequest pending : pendingRequests) {
      answers.add(Objects.requireNonNullElseGet(pending.answer().join(), ofLeft::next));
    }
    return new BatchResult.Answers(answers);
  }

  /// Adds waiting requests to the writes of an evaluation, and then proposes its command.
  CompletableFuture<ProposalOutcome> attachAndPropose(
      BatchEvaluation evaluation, Supplier<CompletableFuture<ProposalOutcome>> command) {
    commandBeforeNanos = lastCommandNanos;
    long proposedNanos = nanos();
    lastCommandNanos = proposedNanos;
    // A range that commits only in one phase has no clean-up, and need not time its rounds.
    if (waiting.isEmpty() && !evaluation.writer.touchesIntents()) {
      return command.get();
    }
    List<Attached> attachments = new ArrayList<>();
    try {
      attachWaiting(evaluation, attachments);
      CompletableFuture<ProposalOutcome> proposal = command.get();
      var _ =
          proposal.whenComplete((outcome, _) -> {
            roundNanos = nanos() - proposedNanos;
            finish(attachments, outcome);
          });
      return proposal;
    } catch (RuntimeException e) {
      finish(attachments, null);
      throw e;
    }
  }

  private void attachWaiting(BatchEvaluation evaluation, List<Attached> attachments) {
    List<PendingRequest> later = new ArrayList<>();
    while (attachments.size() + later.size() < ATTACHED_MAX
        && evaluation.writer.batch().sizeBytes() < COMMAND_BYTES_MAX) {
      PendingRequest pending = waiting.poll();
      if (pending == null) {
        break;
      }
      if (pending.answer().isDone()
          || !evaluation.state().span().contains(pending.request().span())) {
        pending.answer().complete(null);
        continue;
      }
      Attached attached = attach(evaluation, pending);
      if (attached == null) {
        later.add(pending);
      } else {
        attachments.add(attached);
      }
    }
    waiting.addAll(later);
  }

  /// Returns null if the request should try the next command.
  private @Nullable Attached attach(BatchEvaluation evaluation, PendingRequest pending) {
    return switch (pending.request()) {
      case Request.RecoverTransaction recover ->
          latched(
              pending,
              LocalKeys.record(recover.anchor(), recover.transaction()),
              () -> records.recover(evaluation, recover));
      // A refusal no longer discards the command at this point, and writes nothing itself.
      case Request.RemoveRecord remove ->
          latched(
              pending,
              LocalKeys.record(remove.anchor(), remove.transaction()),
              () -> records.remove(evaluation, remove));
      case Request.ResolveIntent resolve -> resolution(evaluation, pending, resolve);
      default -> throw new AssertionError("no clean-up: " + pending.request());
    };
  }

  private @Nullable Attached resolution(
      BatchEvaluation evaluation, PendingRequest pending, Request.ResolveIntent resolve) {
    Key key = resolve.span().start();
    // A resolved intent never comes back, so a hot row need not be latched.
    if (!IntentEvaluation.hasIntent(evaluation, resolve)) {
      return new Attached(pending, IntentEvaluation.removeReceipt(evaluation, resolve), null);
    }
    // A transaction that has locked the row is about to resolve the intent, and would have to wait
    // for the latch.
    return replica
                .concurrency()
                .firstBlocked(resolve.transaction(), List.of(key), LockStrength.SHARED)
            != null
        ? null
        : latched(pending, key, () -> IntentEvaluation.resolve(evaluation, resolve));
  }

  private @Nullable Attached latched(PendingRequest pending, Key key, Supplier<Answer> evaluate) {
    ConcurrencyControl.Guard latch = replica.concurrency().tryAcquire(LatchSpan.write(key));
    if (latch == null) {
      return null;
    }
    try {
      return new Attached(pending, evaluate.get(), latch);
    } catch (RuntimeException e) {
      latch.release();
      throw e;
    }
  }

  private void finish(List<Attached> attachments, @Nullable ProposalOutcome outcome) {
    boolean done = isApplied(outcome);
    for (Attached attached : attachments) {
      if (attached.pending().request() instanceof Request.ResolveIntent resolve) {
        replica.concurrency().release(resolve.transaction(), resolve.span());
      }
      if (attached.latch() != null) {
        attached.latch().release();
      }
      attached.pending().answer().complete(done ? attached.answer() : null);
    }
  }

  private static boolean isApplied(@Nullable ProposalOutcome outcome) {
    return outcome instanceof ProposalOutcome.Applied applied && applied.result() == null;
  }

  private long nanos() {
    return replica.services().clock().monotonicNanos();
  }
}
