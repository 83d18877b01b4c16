package io.massifdb.txnlayer.cleanup;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.RecordState;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.txnlayer.routing.RangeLocation;
import io.massifdb.txnlayer.routing.RangeSender;
import io.massifdb.txnlayer.routing.RoutedAnswer;
import io.massifdb.txnlayer.routing.SendOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/// Cleans up committed transactions in three steps, each after the previous one is durable (R10):
/// commit the record, resolve the intents, and remove the record. Under load the steps of all
/// transactions are sent together, in one batch per range. If a step fails, the rest is left to
/// requests that meet the intents and to garbage collection. Thread-safe.
public final class ResolutionQueue {
  private static final Duration GATHERING = Duration.ofMillis(20);
  private static final Duration BUDGET = Duration.ofSeconds(10);

  private final RangeSender sender;
  private final Clock clock;
  private final Executor background;
  private final Queue<Item> gathered = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean flushDue = new AtomicBoolean();
  private final AtomicInteger unfinished = new AtomicInteger();

  /// A committed transaction. Its commit is announced, so its intents block no request and can
  /// wait.
  ///
  /// @param written its written keys, as point spans
  /// @param staged whether its record may still say STAGING
  public record Commit(
      TransactionId transaction, Key anchor, Timestamp at, List<KeySpan> written, boolean staged) {}

  private enum Kind {
    COMMIT,
    RESOLVE,
    REMOVE
  }

  /// One step of one transaction, with the number of its unanswered requests.
  private record Step(Commit commit, Kind kind, AtomicInteger open, AtomicBoolean failed) {}

  private record Item(Step step, Request request) {}

  public ResolutionQueue(RangeSender sender, Clock clock, Executor background) {
    this.sender = sender;
    this.clock = clock;
    this.background = background;
  }

  /// Queues the cleanup and returns at once.
  public void add(Commit commit) {
    unfinished.incrementAndGet();
    if (commit.staged() && !gathers()) {
      background.execute(() -> commitWithNeighbours(commit));
    } else {
      begin(commit, commit.staged() ? Kind.COMMIT : Kind.RESOLVE);
    }
  }

  private boolean gathers() {
    return unfinished.get() > 1;
  }

  /// Saves a command for a transaction that is not batched with others: the command that commits
  /// the record also resolves the intents of its range.
  private void commitWithNeighbours(Commit commit) {
    RangeLocation range = sender.cache().find(commit.anchor());
    List<Request> batch = new ArrayList<>(requests(commit, Kind.COMMIT));
    List<KeySpan> rest = new ArrayList<>();
    for (Request resolve : requests(commit, Kind.RESOLVE)) {
      if (range != null && range.descriptor().span().contains(resolve.span())) {
        batch.add(resolve);
      } else {
        rest.add(resolve.span());
      }
    }
    if (sender.sendToOneRange(null, batch, Deadline.in(clock, BUDGET), null)
            instanceof SendOutcome.Answered answered
        && answered.answers().stream().allMatch(ResolutionQueue::isSuccess)) {
      begin(
          new Commit(commit.transaction(), commit.anchor(), commit.at(), rest, false),
          rest.isEmpty() ? Kind.REMOVE : Kind.RESOLVE);
    } else {
      begin(commit, Kind.COMMIT);
    }
  }

  /// Returns how many transactions have a step left.
  public int unfinished() {
    return unfinished.get();
  }

  private void begin(Commit commit, Kind kind) {
    List<Request> requests = requests(commit, kind);
    Step step = new Step(commit, kind, new AtomicInteger(requests.size()), new AtomicBoolean());
    List<Item> items = requests.stream().map(request -> new Item(step, request)).toList();
    if (!gathers()) {
      sendByRange(items);
      return;
    }
    gathered.addAll(items);
    if (flushDue.compareAndSet(false, true)) {
      var _ = clock.schedule(GATHERING, () -> background.execute(this::flush));
    }
  }

  private static List<Request> requests(Commit commit, Kind kind) {
    TransactionId id = commit.transaction();
    return switch (kind) {
      // The gateway has seen all writes in place, which is what a recovery would check.
      case COMMIT ->
          List.of(new Request.RecoverTransaction(commit.anchor(), id, commit.at(), true));
      case RESOLVE ->
          commit.written().stream()
              .<Request>map(key -> new Request.ResolveIntent(key, id, commit.at()))
              .toList();
      case REMOVE -> List.of(new Request.RemoveRecord(commit.anchor(), id));
    };
  }

  private void flush() {
    flushDue.set(false);
    List<Item> items = new ArrayList<>();
    for (Item item = gathered.poll(); item != null; item = gathered.poll()) {
      items.add(item);
    }
    sendByRange(items);
  }

  /// Each range gets its own task, so that an unavailable range delays no other.
  private void sendByRange(List<Item> items) {
    Map<Key, List<Item>> byRange = new TreeMap<>();
    for (Item item : items) {
      RangeLocation range = sender.cache().find(item.request().span().start());
      byRange
          .computeIfAbsent(
              range == null ? Key.MIN : range.descriptor().span().start(), _ -> new ArrayList<>())
          .add(item);
    }
    byRange.values().forEach(batch -> background.execute(() -> send(batch)));
  }

  private void send(List<Item> batch) {
    List<RoutedAnswer> answers =
        sender.sendAcross(null, batch.stream().map(Item::request).toList(), BUDGET, null);
    // One refusal discards the writes of its whole batch, whatever the other answers say.
    boolean written = answers.stream().noneMatch(it -> it.answer() instanceof Answer.Refused);
    List<Item> nextPage = new ArrayList<>();
    for (RoutedAnswer routed : answers) {
      Item item = batch.get(routed.index());
      if (written && routed.answer() instanceof Answer.Partial) {
        nextPage.add(item);
      } else {
        answered(item.step(), written && isSuccess(routed.answer()));
      }
    }
    sendByRange(nextPage);
  }

  private static boolean isSuccess(Answer answer) {
    return answer instanceof Answer.Done || answer instanceof Answer.State(RecordState.Committed _);
  }

  private void answered(Step step, boolean succeeded) {
    if (!succeeded) {
      step.failed().set(true);
    }
    if (step.open().decrementAndGet() > 0) {
      return;
    }
    if (step.failed().get() || step.kind() == Kind.REMOVE) {
      unfinished.decrementAndGet();
    } else {
      begin(step.commit(), step.kind() == Kind.COMMIT ? Kind.RESOLVE : Kind.REMOVE);
    }
  }
}
