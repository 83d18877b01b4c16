package io.massifdb.txnlayer.ingest;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.SortedEntries;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.txnlayer.SnapshotTooOldException;
import io.massifdb.txnlayer.TransactionLimits;
import io.massifdb.txnlayer.TransactionUnavailableException;
import io.massifdb.txnlayer.WriteBufferFullException;
import io.massifdb.txnlayer.routing.Cancellation;
import io.massifdb.txnlayer.routing.RangeSender;
import io.massifdb.txnlayer.routing.RoutingUnavailableException;
import io.massifdb.txnlayer.routing.SendOutcome;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Ingests one ascending sequence of entries in batches. The caller fills the next batch while
/// earlier ones are in flight. Their spans are disjoint, so they may be applied in any order.
/// Confined to the caller's thread.
public final class Ingester implements AutoCloseable {
  /// Bounds how long a range holds the latch of a batch of small entries.
  private static final int ENTRIES_MAX = 40_000;

  private static final Duration POLL = Duration.ofMillis(20);

  private final RangeSender sender;
  private final Clock clock;
  private final Scheduler scheduler;
  private final TransactionLimits limits;
  private final Target target;
  private final SortedEntries.Builder batch = new SortedEntries.Builder();
  private final Cancellation cancellation = new Cancellation();

  /// The oldest batch comes first.
  private final Deque<CompletableFuture<List<KeyValue>>> inFlight = new ArrayDeque<>();

  private int inFlightMax = 1;

  /// @param snapshot the snapshot of a live transaction; for it and `at` see
  ///   [Request.Upkeep.Ingest]
  /// @param collisions receives each entry whose key already holds another value
  /// @param cancelled is run while the caller waits, and throws to cancel
  public record Target(
      Timestamp snapshot,
      @Nullable Timestamp at,
      Consumer<KeyValue> collisions,
      Runnable cancelled) {}

  public Ingester(
      RangeSender sender,
      Clock clock,
      Scheduler scheduler,
      TransactionLimits limits,
      Target target) {
    this.sender = sender;
    this.clock = clock;
    this.scheduler = scheduler;
    this.limits = limits;
    this.target = target;
  }

  /// Fewer bytes than this are not worth an SST file.
  public static long fileBytesMin(TransactionLimits limits) {
    return limits.bufferBytesMax() / 32;
  }

  /// Lets more than one batch be in flight. Each takes memory, so this is for a caller that would
  /// otherwise mostly wait.
  public void allowInFlight(int batches) {
    inFlightMax = batches;
  }

  /// The key must be greater than all keys added since the last [#finish].
  public void add(Key key, byte[] value) {
    sender.writeGate().requireOpen(key);
    long size = (long) key.length() + value.length;
    if (size > limits.onePhaseBytesMax()) {
      throw new WriteBufferFullException(
          "row is too big: size " + value.length + ", maximum size " + limits.onePhaseBytesMax());
    }
    if (batch.count() == ENTRIES_MAX || batch.bytes() + size > limits.bufferBytesMax() / 3) {
      send();
    }
    batch.add(key, value);
  }

  /// Returns when the ranges have applied all entries.
  public void finish() {
    send();
    awaitAtMost(0);
  }

  /// Stops waiting for the batches in flight, which may still be applied.
  @Override
  public void close() {
    cancellation.cancel();
  }

  private void send() {
    if (batch.count() == 0) {
      return;
    }
    SortedEntries entries = batch.take();
    awaitAtMost(inFlightMax - 1);
    CompletableFuture<List<KeyValue>> result = new CompletableFuture<>();
    inFlight.addLast(result);
    scheduler.spawn(
        "ingest",
        Work.inherit(() -> {
          try {
            result.complete(ingest(entries));
          } catch (RuntimeException | Error e) {
            result.completeExceptionally(e);
          }
        }));
  }

  private void awaitAtMost(int batches) {
    while (inFlight.size() > batches) {
      List<KeyValue> collisions = await(inFlight.getFirst());
      var _ = inFlight.removeFirst();
      collisions.forEach(target.collisions());
    }
  }

  private List<KeyValue> await(CompletableFuture<List<KeyValue>> result) {
    try {
      while (!clock.await(result, POLL)) {
        target.cancelled().run();
      }
      return result.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new TransactionUnavailableException("the node is stopping");
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  private List<KeyValue> ingest(SortedEntries entries) {
    Deadline deadline = Deadline.in(clock, limits.requestBudget());
    boolean asFile = entries.packed().length >= fileBytesMin(limits);
    Request request = new Request.Upkeep.Ingest(entries, target.snapshot(), target.at(), asFile);
    return switch (sender.sendToOneRange(null, List.of(request), deadline, cancellation)) {
      case SendOutcome.Answered answered -> collisions(answered.answers().getFirst());
      case SendOutcome.Split _ -> ingestInParts(entries, deadline);
      case SendOutcome.Lost(String message) -> throw new TransactionUnavailableException(message);
      case SendOutcome.NotDone(var _, String message) ->
          throw new TransactionUnavailableException(message);
    };
  }

  private List<KeyValue> ingestInParts(SortedEntries entries, Deadline deadline) {
    Key splitPoint;
    try {
      splitPoint =
          sender.locate(entries.span().start(), deadline, cancellation).descriptor().span().end();
    } catch (RoutingUnavailableException e) {
      throw new TransactionUnavailableException(String.valueOf(e.getMessage()));
    }
    List<KeyValue> collisions = new ArrayList<>();
    entries.splitAt(splitPoint).forEach(part -> collisions.addAll(ingest(part)));
    return collisions;
  }

  private static List<KeyValue> collisions(Answer answer) {
    return switch (answer) {
      case Answer.Pairs pairs -> pairs.pairs();
      case Answer.Refused refused when refused.reason() == Answer.Reason.TOO_OLD ->
          throw new SnapshotTooOldException("snapshot too old");
      case Answer.Refused refused -> throw new TransactionUnavailableException(refused.message());
      default -> throw new AssertionError("an ingestion was answered " + answer);
    };
  }
}
