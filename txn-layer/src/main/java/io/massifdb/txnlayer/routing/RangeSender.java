package io.massifdb.txnlayer.routing;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.port.KvSender;
import io.massifdb.kvapi.port.RangeClient;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.RandomSource;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.txnlayer.RequestCost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Sends requests to the leaseholders of their ranges, and retries when the routing was stale. It
/// handles a node's reply as follows:
///
/// - `Answers`: returns them. If the range's own wait limit ended (DEADLINE), it sends the batch
///   again.
/// - `NotLeaseholder`: follows the hint at once, or else tries the next replica after a pause.
/// - `RangeMismatch`: caches the new descriptors, and then resends the batch or returns `Split`.
/// - `RangeNotFound`: tries the other replicas, then evicts the entry and asks the directory.
/// - `Unavailable`: tries the next replica after a pause.
/// - `Ambiguous`: resends an idempotent batch until it gets a definite answer. All transactional
///   writes are idempotent (R9). Other batches are `Lost` at once.
///
/// A batch never changes between attempts. Calls block the calling virtual thread. Thread-safe.
public final class RangeSender implements KvSender {
  /// From this round trip on, a node counts as far away.
  public static final long DISTANT_NANOS = Duration.ofMillis(5).toNanos();

  /// How long a range may keep one attempt waiting for locks. The batch is then sent again.
  private static final Duration TRY_BUDGET = Duration.ofSeconds(3);

  /// How much longer than the range's wait limit a reply may take.
  private static final Duration REPLY_MARGIN = Duration.ofMillis(500);

  private final NodeId self;
  private final RangeClient client;
  private final Clock clock;
  private final RangeCache cache;
  private final ReplicaChoice choice;
  private final RangeDirectory directory;
  private final Fanout fanout;
  private final WriteGate writeGate = new WriteGate();
  private final Backoff backoff;
  private final Map<TransactionId, List<Consumer<RequestCost>>> observers =
      new ConcurrentHashMap<>();

  public RangeSender(
      NodeId self,
      RangeClient client,
      Clock clock,
      Scheduler scheduler,
      RandomSource random,
      RangeCache cache) {
    this(self, client, clock, scheduler, random, cache, ReplicaChoice.own(self));
  }

  public RangeSender(
      NodeId self,
      RangeClient client,
      Clock clock,
      Scheduler scheduler,
      RandomSource random,
      RangeCache cache,
      ReplicaChoice choice) {
    this.choice = choice;
    this.self = self;
    this.client = client;
    this.clock = clock;
    this.cache = cache;
    this.fanout = new Fanout(scheduler);
    this.backoff = SendRetries.growing(random);
    this.directory = new RangeDirectory(cache, clock, this::lastMeta);
  }

  public WriteGate writeGate() {
    return writeGate;
  }

  public RangeCache cache() {
    return cache;
  }

  /// Returns whether this node is believed to host the oracle, so that a timestamp costs no
  /// message.
  public boolean isOracleHere() {
    return self.equals(cache.system().leaseholder());
  }

  @Override
  public long distanceNanos(NodeId node) {
    return node.equals(self) ? 0 : choice.distanceNanos(node);
  }

  public boolean hasDistantNodes() {
    return choice.farthestNanos() >= DISTANT_NANOS;
  }

  /// Negative while unknown.
  public long oracleDistanceNanos() {
    return distanceNanos(cache.system());
  }

  /// Negative while unknown.
  public long leaseholderDistanceNanos(Key key) {
    return distanceNanos(cache.find(key));
  }

  private long distanceNanos(@Nullable RangeLocation range) {
    NodeId leaseholder = range == null ? null : range.leaseholder();
    return leaseholder == null ? -1 : distanceNanos(leaseholder);
  }

  /// Replaces one observer of the cost of a transaction's requests by another. Either may be null.
  public void observe(
      TransactionId transaction,
      @Nullable Consumer<RequestCost> leaving,
      @Nullable Consumer<RequestCost> coming) {
    observers.compute(
        transaction,
        (_, before) -> {
          List<Consumer<RequestCost>> all =
              before == null ? new ArrayList<>() : new ArrayList<>(before);
          all.remove(leaving);
          if (coming != null) {
            all.add(coming);
          }
          return all.isEmpty() ? null : all;
        });
  }

  SendRetries retries() {
    return new SendRetries(backoff);
  }

  public Fanout fanout() {
    return fanout;
  }

  // ---- the port -------------------------------------------------------------------------------

  @Override
  public List<Answer> send(
      @Nullable TransactionHeader transaction, List<Request> requests, Duration budget) {
    Deadline deadline = Deadline.in(clock, budget);
    SendOutcome outcome = sendToOneRange(transaction, requests, deadline, null);
    if (outcome instanceof SendOutcome.Split) {
      return new MultiRangeCall(this, transaction, deadline, null)
          .send(requests).stream().map(RoutedAnswer::answer).toList();
    }
    // Callers of the port see a lock timeout as an ordinary deadline.
    return outcome instanceof SendOutcome.NotDone(Answer.Reason reason, String message)
            && reason == Answer.Reason.LOCK_TIMEOUT
        ? toAnswers(new SendOutcome.NotDone(Answer.Reason.DEADLINE, message), requests.size())
        : toAnswers(outcome, requests.size());
  }

  public static List<Answer> toAnswers(SendOutcome outcome, int count) {
    return switch (outcome) {
      case SendOutcome.Answered answered -> answered.answers();
      case SendOutcome.Split(boolean maybeDone) ->
          Collections.nCopies(
              count,
              maybeDone
                  ? new Answer.Unknown("the range was split while the reply was lost")
                  : new Answer.Refused(Answer.Reason.INVALID, "the requests span ranges"));
      case SendOutcome.Lost(String message) ->
          Collections.nCopies(count, new Answer.Unknown(message));
      case SendOutcome.NotDone(Answer.Reason reason, String message) ->
          Collections.nCopies(count, new Answer.Refused(reason, message));
    };
  }

  // ---- across ranges --------------------------------------------------------------------------

  /// Splits the requests at range boundaries and sends the batches in parallel: one per range, or
  /// several if they are large. Returns an answer for each piece, ordered by request and key. An
  /// EndTransaction shares a batch with the request before it.
  public List<RoutedAnswer> sendAcross(
      @Nullable TransactionHeader transaction,
      List<Request> requests,
      Duration budget,
      @Nullable Cancellation cancellation) {
    Deadline deadline = Deadline.in(clock, budget);
    if (requests.size() == 1 && requests.getFirst().span().isPoint()) {
      Request single = requests.getFirst();
      SendOutcome outcome = sendToOneRange(transaction, requests, deadline, cancellation);
      Timestamp movedTo =
          outcome instanceof SendOutcome.Answered answered ? answered.begin() : null;
      return List.of(new RoutedAnswer(0, single, toAnswers(outcome, 1).getFirst(), movedTo));
    }
    Cancellation.enter(cancellation);
    try {
      return new MultiRangeCall(this, transaction, deadline, cancellation).send(requests);
    } finally {
      Cancellation.exit(cancellation);
    }
  }

  /// The ranges that cover the span, in key order, with leaseholder hints.
  ///
  /// @throws RoutingUnavailableException when the directory cannot be read within the budget
  public List<RangeLocation> locate(KeySpan span, Duration budget) {
    Deadline deadline = Deadline.in(clock, budget);
    List<RangeLocation> found = new ArrayList<>();
    Key from = span.start();
    while (from.compareTo(span.end()) < 0) {
      RangeLocation location = locate(from, deadline, null);
      found.add(location);
      from = location.descriptor().span().end();
    }
    return found;
  }

  /// The range that holds the key; retries until the deadline.
  public RangeLocation locate(Key key, Deadline deadline, @Nullable Cancellation cancellation) {
    return located(() -> directory.locate(key, deadline), deadline, cancellation);
  }

  /// The range that holds the keys just below `end`; retries until the deadline.
  public RangeLocation locateBefore(
      Key end, Deadline deadline, @Nullable Cancellation cancellation) {
    return located(() -> directory.locateBefore(end, deadline), deadline, cancellation);
  }

  private interface Lookup {
    RangeLocation find();
  }

  private RangeLocation located(
      Lookup lookup, Deadline deadline, @Nullable Cancellation cancellation) {
    SendRetries retries = retries();
    Cancellation.enter(cancellation);
    try {
      while (true) {
        try {
          return lookup.find();
        } catch (RangeDirectory.Unreachable e) {
          if (!retries.pause(deadline, cancellation)) {
            throw new RoutingUnavailableException(e.getMessage());
          }
        }
      }
    } finally {
      Cancellation.exit(cancellation);
    }
  }

  // ---- one range ------------------------------------------------------------------------------

  public SendOutcome sendToOneRange(
      @Nullable TransactionHeader transaction,
      List<Request> requests,
      Deadline deadline,
      @Nullable Cancellation cancellation) {
    Cancellation.enter(cancellation);
    try {
      if (transaction != null && transaction.needsSnapshot()) {
        return PointReadPages.fetchAtOneSnapshot(
            transaction,
            requests,
            (header, page) -> new OneBatch(header, page, deadline, cancellation).run());
      }
      return PointReadPages.fetchAll(
          requests, page -> new OneBatch(transaction, page, deadline, cancellation).run());
    } finally {
      Cancellation.exit(cancellation);
    }
  }

  /// The attempts to send one batch. Confined to the sending thread.
  private final class OneBatch {
    private final @Nullable TransactionHeader transaction;
    private final List<Request> requests;
    private final Deadline deadline;
    private final @Nullable Cancellation cancellation;
    private final SendRetries retries = retries();
    private final RangeClient.Tries tries = client.tries();
    private final boolean idempotent;
    private @Nullable RangeDescriptor lastRange;
    private boolean maybeDone;
    private boolean waitedInRange;
    private String trouble = "no reply";
    private int replicaTurn;

    /// Whether this is a historical read, which the nearest replica may serve without the lease.
    private boolean readsNear;

    OneBatch(
        @Nullable TransactionHeader transaction,
        List<Request> requests,
        Deadline deadline,
        @Nullable Cancellation cancellation) {
      this.transaction = transaction;
      this.requests = requests;
      this.deadline = deadline;
      this.cancellation = cancellation;
      this.idempotent = areIdempotent(requests);
      this.readsNear =
          transaction != null
              && transaction.readTimestamp().isChosen()
              && transaction.anchor() == null;
    }

    private static boolean areIdempotent(List<Request> requests) {
      for (Request request : requests) {
        if (!Pieces.isIdempotent(request)) {
          return false;
        }
      }
      return true;
    }

    SendOutcome run() {
      while (true) {
        if (Cancellation.isSet(cancellation) || Thread.currentThread().isInterrupted()) {
          return ended(Answer.Reason.CANCELLED);
        }
        if (deadline.hasPassed()) {
          return ended(Answer.Reason.DEADLINE);
        }
        RangeLocation location;
        try {
          location = directory.locate(requests.getFirst().span().start(), deadline);
        } catch (RangeDirectory.Unreachable e) {
          trouble = String.valueOf(e.getMessage());
          retries.pause(deadline, cancellation);
          continue;
        }
        if (!fits(location.descriptor())) {
          return new SendOutcome.Split(maybeDone);
        }
        SendOutcome outcome = oneTry(location);
        if (outcome != null) {
          return outcome;
        }
      }
    }

    private boolean fits(RangeDescriptor range) {
      for (Request request : requests) {
        if (!range.span().contains(request.span())) {
          return false;
        }
      }
      return true;
    }

    private SendOutcome ended(Answer.Reason reason) {
      if (maybeDone) {
        return new SendOutcome.Lost(unavailable());
      }
      return waitedInRange && reason == Answer.Reason.DEADLINE
          ? new SendOutcome.NotDone(Answer.Reason.LOCK_TIMEOUT, trouble)
          : new SendOutcome.NotDone(reason, unavailable());
    }

    private String unavailable() {
      if (lastRange == null) {
        return "the range of a key cannot be looked up: " + trouble;
      }
      List<NodeId> silent = tries.silentNodes();
      String cause =
          silent.isEmpty()
              ? trouble
              : silent.stream()
                  .map(NodeId::toString)
                  .collect(Collectors.joining(", ", "no answer from ", ""));
      return "range " + lastRange.id() + " is unavailable: " + cause;
    }

    /// Returns null if the batch must be sent again.
    private @Nullable SendOutcome oneTry(RangeLocation location) {
      RangeDescriptor range = location.descriptor();
      lastRange = range;
      NodeId near = readsNear ? choice.nearest(range, location.leaseholder()) : null;
      NodeId node = near != null ? near : target(location);
      if (node == null) {
        trouble = "range " + range.id() + " lists no replica";
        cache.evict(range);
        retries.pause(deadline, cancellation);
        return null;
      }
      Duration wait = deadline.remainingUpTo(TRY_BUDGET);
      BatchRequest batch =
          new BatchRequest(
              range.id(), range.epoch(), transaction, requests, Math.max(1, wait.toMillis()));
      long sentNanos = near == null ? 0 : clock.monotonicNanos();
      BatchResult result =
          WaitReports.send(tries, node, batch, range, wait.plus(REPLY_MARGIN), clock);
      if (near != null && result instanceof BatchResult.NotLeaseholder) {
        choice.declined(near, Duration.ofNanos(clock.monotonicNanos() - sentNanos));
      }
      List<Consumer<RequestCost>> watching =
          transaction == null ? null : observers.get(transaction.id());
      if (watching != null) {
        RequestCost cost = RequestCost.OfRange.of(node, batch, result);
        watching.forEach(observer -> observer.accept(cost));
      }
      waitedInRange = false;
      readsNear = false; // retries go to the leaseholder
      return switch (result) {
        case BatchResult.Answers answers ->
            answered(range, near != null ? location.leaseholder() : node, answers);
        case BatchResult.NotLeaseholder moved -> {
          redirect(range, node, moved);
          yield null;
        }
        case BatchResult.RangeMismatch(List<RangeDescriptor> current) -> {
          learn(range, current);
          yield null;
        }
        case BatchResult.RangeNotFound() -> {
          trouble = range.id() + " is not on " + node;
          tryNextReplica(range);
          if (replicaTurn >= range.replicas().size()) {
            cache.evict(range);
            replicaTurn = 0;
          }
          yield null;
        }
        case BatchResult.Unavailable(String message) -> {
          trouble = message;
          tryNextReplica(range);
          yield null;
        }
        case BatchResult.Ambiguous(String message) -> {
          trouble = message;
          maybeDone = maybeDone || !batch.isReadOnly();
          if (tries.silentNodes().contains(node)) {
            cache.forgetLeasesOf(node);
          }
          tryNextReplica(range);
          yield idempotent ? null : new SendOutcome.Lost(message);
        }
      };
    }

    private @Nullable SendOutcome answered(
        RangeDescriptor range, @Nullable NodeId leaseholder, BatchResult.Answers result) {
      List<Answer> answers = result.answers();
      if (answers.size() != requests.size()) {
        throw new AssertionError(
            "range " + range.id() + " answered " + answers.size() + " of " + requests.size());
      }
      cache.noteLeaseholder(range, leaseholder);
      for (Answer answer : answers) {
        if (answer instanceof Answer.Refused(Answer.Reason reason, String message)
            && reason == Answer.Reason.DEADLINE
            && idempotent) {
          trouble = message;
          waitedInRange = true;
          retries.shortPause(deadline, cancellation);
          return null; // nothing was done, and our deadline may be later
        }
      }
      if (maybeDone && answers.stream().allMatch(OneBatch::isCancelled)) {
        // This attempt was cancelled before it could see whether an earlier one took effect.
        return new SendOutcome.Lost("cancelled after a reply was lost");
      }
      return new SendOutcome.Answered(answers, maybeDone, result.begin());
    }

    private static boolean isCancelled(Answer answer) {
      return answer instanceof Answer.Refused refused
          && refused.reason() == Answer.Reason.CANCELLED;
    }

    private void redirect(RangeDescriptor range, NodeId node, BatchResult.NotLeaseholder answer) {
      trouble = node + " does not hold the lease of " + range.id();
      if (answer.descriptor() != null) {
        cache.insert(answer.descriptor());
      }
      NodeId hint = answer.leaseholder();
      if (hint != null && !hint.equals(node)) {
        RangeLocation now = cache.find(requests.getFirst().span().start());
        cache.noteLeaseholder(now == null ? range : now.descriptor(), hint);
        retries.shortPause(deadline, cancellation);
      } else {
        tryNextReplica(range);
      }
    }

    private void learn(RangeDescriptor range, List<RangeDescriptor> current) {
      trouble = "range " + range.id() + " changed";
      for (RangeDescriptor descriptor : current) {
        if (descriptor.id().equals(range.id()) && range.epoch().isNewerThan(descriptor.epoch())) {
          tryNextReplica(range); // this replica lags behind the cache
          return;
        }
      }
      cache.evict(range);
      current.forEach(cache::insert);
      retries.shortPause(deadline, cancellation);
    }

    private void tryNextReplica(RangeDescriptor range) {
      cache.noteLeaseholder(range, null);
      replicaTurn++;
      // The other replicas are tried quickly. After all have failed, the pauses grow.
      if (replicaTurn % Math.max(1, range.replicas().size()) == 0) {
        List<NodeId> silent = tries.silentNodes();
        if (range.replicas().stream().allMatch(it -> it.learner() || silent.contains(it.node()))) {
          cache.evict(range); // the range may have moved to other nodes
        }
        retries.pause(deadline, cancellation);
      } else {
        retries.shortPause(deadline, cancellation);
      }
    }

    /// Returns the leaseholder if it is known. Otherwise it rotates through the responsive
    /// replicas, starting with this node's.
    private @Nullable NodeId target(RangeLocation location) {
      NodeId hint = location.leaseholder();
      if (hint != null && location.descriptor().replicaOn(hint).isPresent()) {
        return hint;
      }
      List<NodeId> candidates = new ArrayList<>();
      location
          .descriptor()
          .replicas()
          .forEach(replica -> {
            if (!replica.learner()) {
              candidates.add(replica.node().equals(self) ? 0 : candidates.size(), replica.node());
            }
          });
      if (!candidates.stream().allMatch(choice::seemsSilent)) {
        candidates.removeIf(choice::seemsSilent);
      }
      return candidates.isEmpty() ? null : candidates.get(replicaTurn % candidates.size());
    }
  }

  /// Reads the last directory entry of a span that lies in one range.
  private @Nullable KeyValue lastMeta(KeySpan span, Deadline deadline) {
    List<Request> scan = List.of(new Request.MetaScan(span, true, 1));
    SendOutcome outcome = new OneBatch(null, scan, deadline, null).run();
    return switch (outcome) {
      case SendOutcome.Answered(List<Answer> answers, boolean _, var _)
          when answers.getFirst() instanceof Answer.Pairs(var pairs, var _) ->
          pairs.isEmpty() ? null : pairs.getFirst();
      case SendOutcome.Answered(List<Answer> answers, boolean _, var _) ->
          throw new RangeDirectory.Unreachable("directory answered " + answers.getFirst());
      case SendOutcome.Split _ -> throw new RangeDirectory.Unreachable("the directory was split");
      case SendOutcome.Lost(String message) -> throw new RangeDirectory.Unreachable(message);
      case SendOutcome.NotDone(Answer.Reason _, String message) ->
          throw new RangeDirectory.Unreachable(message);
    };
  }
}
