package io.massifdb.cluster.rangecall;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.port.RangeClient;
import io.massifdb.kvapi.port.RangeService;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.RandomSource;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.kvapi.seam.TransportException;
import io.massifdb.kvapi.trace.Span;
import io.massifdb.kvapi.trace.TraceParent;
import io.massifdb.txnlayer.routing.PeerWatch;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/// Sends batches to other nodes over the transport, and to this node by a direct call. While
/// waiting, it polls the other node and extends the timeout as long as the batch makes progress. It
/// stops waiting for a silent node that has lost the lease. When it gives up, it cancels the batch.
/// Thread-safe.
public final class TransportRangeClient implements RangeClient {
  static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /// How long a report of progress counts: one lost poll does not fail the batch.
  private static final Duration PROGRESS_VALID = Duration.ofSeconds(3);

  private static final Duration LAST_ANSWER_MIN = Duration.ofMillis(50);
  private static final Duration LAST_ANSWER_MAX = Duration.ofMillis(500);

  private final Transport transport;
  private final RangeService local;
  private final Clock clock;
  private final PeerWatch peers;
  private final AtomicLong batchIds;
  private final LongAdder requests = new LongAdder();

  public TransportRangeClient(
      Transport transport, RangeService local, Clock clock, RandomSource random, PeerWatch peers) {
    this.peers = peers;
    this.transport = transport;
    this.local = new AdmittedRanges(local);
    this.clock = clock;
    // Batches of this node's previous process may still be running elsewhere.
    this.batchIds = new AtomicLong(random.nextLong());
  }

  @Override
  public BatchResult send(NodeId node, BatchRequest request, Duration timeout) {
    return tries().send(node, request, timeout);
  }

  @Override
  public Tries tries() {
    return new Calls();
  }

  /// How many batches were sent; each try counts.
  public long requests() {
    return requests.sum();
  }

  private final class Calls implements Tries {
    private final Set<NodeId> silent = new TreeSet<>();
    private @Nullable CallId last;

    @Override
    public BatchResult send(NodeId node, BatchRequest request, Duration timeout) {
      return send(node, request, timeout, null);
    }

    @Override
    public BatchResult send(
        NodeId node, BatchRequest request, Duration timeout, @Nullable RangeDescriptor range) {
      requests.increment();
      if (node.equals(transport.self())) {
        try (Span span = Span.child(BatchSpan.EXECUTE)) {
          return BatchSpan.describe(span, request, local.execute(request));
        }
      }
      try (Span span = Span.call(BatchSpan.SEND)) {
        span.set("massif.peer.node.id", node.value());
        return BatchSpan.describe(
            span, request, call(node, request, span.context(), timeout, range));
      }
    }

    private BatchResult call(
        NodeId node,
        BatchRequest request,
        @Nullable TraceParent trace,
        Duration timeout,
        @Nullable RangeDescriptor range) {
      CallId id =
          last == null
              ? new CallId(batchIds.incrementAndGet(), 0)
              : new CallId(last.batch(), last.attempt() + 1);
      last = id;
      byte[] call = CallCodec.call(id, Work.priority(), trace, request);
      if (call.length > Transport.PAYLOAD_BYTES_MAX) {
        return tooLarge(request, call);
      }
      long sentNanos = clock.monotonicNanos();
      CompletableFuture<byte[]> answer = new OutgoingCalls(transport, node).call(call);
      try {
        if (!awaitWhileProgressing(node, id, answer, timeout, range)) {
          silent.add(node);
          return giveUp(node, id, answer, "no answer from " + node);
        }
      } catch (InterruptedException e) {
        BatchResult result = interrupted(node, id, answer, clock.monotonicNanos() - sentNanos);
        Thread.currentThread().interrupt();
        return result;
      }
      if (answer.isCompletedExceptionally()) {
        silent.add(node);
        return lost(answer.exceptionNow());
      }
      silent.remove(node);
      Work.chargeRemote(CallCodec.usedNanos(answer.resultNow()));
      return CallCodec.result(answer.resultNow());
    }

    @Override
    public List<NodeId> silentNodes() {
      return List.copyOf(silent);
    }
  }

  private boolean awaitWhileProgressing(
      NodeId node,
      CallId id,
      CompletableFuture<byte[]> answer,
      Duration timeout,
      @Nullable RangeDescriptor range)
      throws InterruptedException {
    AtomicLong giveUpNanos = new AtomicLong(clock.monotonicNanos() + timeout.toNanos());
    long leftNanos = timeout.toNanos();
    LeaseMoveProbe successors = null;
    long stepNanos = PeerWatch.STEP.toNanos();
    for (int steps = 1;
        !clock.await(answer, Duration.ofNanos(Math.min(leftNanos, stepNanos)));
        steps++) {
      leftNanos = giveUpNanos.get() - clock.monotonicNanos();
      if (leftNanos <= 0) {
        return false;
      }
      if (range != null && peers.isSilent(node)) {
        if (successors == null) {
          successors =
              new LeaseMoveProbe(
                  transport, local, () -> new CallId(batchIds.incrementAndGet(), 0), range, node);
        }
        if (successors.ask()) {
          return false;
        }
      }
      if (steps % (POLL_INTERVAL.toNanos() / stepNanos) != 0) {
        continue;
      }
      var _ =
          transport
              .call(node, Channel.KV_CONTROL, CallCodec.poll(id), PROGRESS_VALID)
              .thenAccept(progress -> {
                if (CallCodec.madeProgress(progress)) {
                  long until = clock.monotonicNanos() + PROGRESS_VALID.toNanos();
                  giveUpNanos.accumulateAndGet(until, Math::max);
                }
              });
    }
    return true;
  }

  /// Cancels the batch. If it has been in flight for long, waits briefly for its final answer: only
  /// the range knows whether the statement was waiting for a lock, and for whose.
  private BatchResult interrupted(
      NodeId node, CallId id, CompletableFuture<byte[]> answer, long awayNanos) {
    String why = "interrupted while waiting for " + node;
    if (awayNanos < LAST_ANSWER_MIN.toNanos()) {
      return giveUp(node, id, answer, why);
    }
    transport.send(node, Channel.KV_CONTROL, CallCodec.cancel(id));
    // A busy node answers late. The wait at most doubles a short statement timeout.
    Duration patience =
        peers.seemsSilent(node)
            ? LAST_ANSWER_MIN
            : Duration.ofNanos(Math.min(awayNanos, LAST_ANSWER_MAX.toNanos()));
    try {
      if (clock.await(answer, patience) && !answer.isCompletedExceptionally()) {
        BatchResult last = CallCodec.result(answer.resultNow());
        if (isCancelledWait(last)) {
          return last;
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    answer.cancel(false);
    return new BatchResult.Ambiguous(why);
  }

  /// Whether the batch was stopped while it waited for a lock, so that nothing of it was done.
  static boolean isCancelledWait(BatchResult result) {
    return result instanceof BatchResult.Answers answers
        && !answers.contention().isEmpty()
        && answers.answers().stream()
            .allMatch(it ->
                it instanceof Answer.Refused refused
                    && refused.reason() == Answer.Reason.CANCELLED);
  }

  private BatchResult giveUp(NodeId node, CallId id, CompletableFuture<byte[]> answer, String why) {
    answer.cancel(false);
    transport.send(node, Channel.KV_CONTROL, CallCodec.cancel(id));
    return new BatchResult.Ambiguous(why);
  }

  /// Refuses all requests of a batch because its call or its answer exceeds a message.
  static BatchResult tooLarge(BatchRequest batch, byte[] message) {
    Answer refused = new Answer.Refused(Answer.Reason.TOO_LARGE, Transport.tooLarge(message));
    return new BatchResult.Answers(Collections.nCopies(batch.requests().size(), refused));
  }

  private static BatchResult lost(Throwable failure) {
    String message = String.valueOf(failure.getMessage());
    return failure instanceof TransportException known && !known.sent()
        ? new BatchResult.Unavailable(message)
        : new BatchResult.Ambiguous(message);
  }
}
