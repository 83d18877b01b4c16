package io.massifdb.execution.flow;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.admission.Account;
import io.massifdb.kvapi.admission.Admission;
import io.massifdb.kvapi.admission.StopSignal;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.trace.Span;
import io.massifdb.kvapi.trace.Tracer;
import io.massifdb.txnlayer.RangePart;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/// The flows that run on this node, and the way to those of others (ADR 0038). Thread-safe.
///
/// ```
/// gateway                               node of a range
///   Open(fragment, spans, snapshot) ->    runs it, until the credit is used up
///   Pull(0)                         ->
///                                   <-    Frame(rows), and goes on
///   Pull(1)                         ->
///                                   <-    Frame(rows, last)
///   Close                           ->
/// ```
///
/// A flow only reads, at the snapshot of a transaction that its gateway keeps alive. It reads as a
/// gateway would, so a range that splits or moves is followed from the key that was reached. It has
/// one way to fail, whatever the cause: pulls get no frame. Then the gateway computes that part
/// itself (`GatherOperator`), and meets the error if it is one of the query.
///
/// The flows of a shuffle pull from each other in the same way (`ShuffleSet`, ADR 0063).
public final class Flows implements AutoCloseable {

  /// The heartbeat interval of both flows and gateways.
  public static final Duration BEAT = Duration.ofMillis(500);

  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration LOOK_FOR_CANCEL = Duration.ofMillis(20);
  private static final Duration ORPHAN_AFTER = Duration.ofSeconds(15);

  /// A node that runs this many flows leaves further ones to their gateways.
  private static final int RUNNING_MAX = 64;

  /// With this many ranges the nodes are busy enough, so no range is divided into pieces.
  private static final int PARTS_ENOUGH = 16;

  /// Roughly how many stored bytes of a range one flow reads.
  public static final long PIECE_BYTES = 24 << 20;

  private final Transport transport;
  private final Clock clock;
  private final Scheduler scheduler;
  private final Admission admission;
  private final TransactionCoordinator transactions;
  private final Flow.Factory factory;
  private final IntSupplier machines;
  private final Function<KeySpan, List<Key>> cuts;
  private final Tracer tracer;
  private final Map<FlowRequest.Id, Flow> running = new ConcurrentHashMap<>();
  private final AtomicLong numbers = new AtomicLong();

  /// @param machines see [#machines]
  /// @param cuts the keys that divide a span into pieces, as far as this node has a replica of it
  public Flows(
      Transport transport,
      Clock clock,
      Scheduler scheduler,
      Admission admission,
      TransactionCoordinator transactions,
      Flow.Factory factory,
      IntSupplier machines,
      Function<KeySpan, List<Key>> cuts,
      Tracer tracer) {
    this.transport = transport;
    this.clock = clock;
    this.scheduler = scheduler;
    this.admission = admission;
    this.transactions = transactions;
    this.factory = factory;
    this.machines = machines;
    this.cuts = cuts;
    this.tracer = tracer;
  }

  /// Returns the number of machines in the cluster.
  public int machines() {
    return machines.getAsInt();
  }

  /// Divides large ranges into pieces, so that several processors can work on one range.
  public List<RangePart> inPieces(List<RangePart> parts) {
    if (parts.size() >= PARTS_ENOUGH) {
      return parts;
    }
    List<RangePart> pieces = new ArrayList<>();
    for (RangePart part : parts) {
      KeySpan hull = part.spans().hull();
      List<Key> ends = new ArrayList<>(cuts.apply(hull));
      ends.add(hull.end());
      Key start = hull.start();
      for (Key end : ends) {
        KeySpans spans = part.spans().within(new KeySpan(start, end));
        if (spans != null) {
          pieces.add(new RangePart(spans, part.range(), part.node()));
        }
        start = end;
      }
    }
    return pieces;
  }

  public NodeId self() {
    return transport.self();
  }

  public Clock clock() {
    return clock;
  }

  public FlowRequest.Id newId(TransactionId transaction) {
    return new FlowRequest.Id(transaction, numbers.incrementAndGet());
  }

  /// Sends any request other than a pull, without waiting. It may be lost.
  public void send(NodeId node, FlowRequest request) {
    // Use a call: a one-way message would be dropped when queued behind a large one.
    var _ = call(node, request);
  }

  /// Like [#send], but the future completes normally once the node has received the request.
  public CompletableFuture<?> call(NodeId node, FlowRequest request) {
    if (node.equals(self())) {
      handleRequest(node, request);
      return CompletableFuture.completedFuture(true);
    }
    return transport.call(node, Transport.Channel.FLOW, FlowCodec.encode(request), ANSWER_TIMEOUT);
  }

  /// Waits for the future, and throws if the statement is cancelled.
  public void await(CompletableFuture<?> future, EvaluationContext statement) {
    try {
      do {
        statement.checkCancelled();
      } while (!clock.await(future, LOOK_FOR_CANCEL));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new SqlException(SqlState.ADMIN_SHUTDOWN, "the node is stopping");
    }
  }

  public CompletableFuture<FlowFrame> pull(
      NodeId node, FlowRequest.Id flow, FlowRequest.Pull pull) {
    return node.equals(self())
        ? pullHere(flow, pull)
        : transport
            .call(
                node,
                Transport.Channel.FLOW,
                FlowCodec.encode(new FlowRequest(flow, pull)),
                ANSWER_TIMEOUT)
            .thenApply(FlowCodec::decodeFrame);
  }

  public Transport.Handler handler() {
    return (from, payload, reply) -> {
      FlowRequest request;
      try {
        request = FlowCodec.decodeRequest(payload);
      } catch (IllegalArgumentException e) {
        reply.error(String.valueOf(e.getMessage()));
        return;
      }
      handleRequest(from, request);
      if (request.action() instanceof FlowRequest.Pull pull) {
        var _ = pullHere(request.flow(), pull).whenComplete((frame, _) -> answer(reply, frame));
      } else {
        reply.ok(new byte[0]);
      }
    };
  }

  private static void answer(Transport.Reply reply, @Nullable FlowFrame frame) {
    if (frame == null) {
      reply.error("the flow has failed");
    } else {
      reply.ok(FlowCodec.encode(frame));
    }
  }

  private CompletableFuture<FlowFrame> pullHere(FlowRequest.Id id, FlowRequest.Pull pull) {
    Flow flow = running.get(id);
    return flow == null
        ? CompletableFuture.failedFuture(new CancellationException())
        : flow.pull(pull);
  }

  private void handleRequest(NodeId gateway, FlowRequest request) {
    switch (request.action()) {
      case FlowRequest.Open task -> open(gateway, request.flow(), task);
      case FlowRequest.Close _ -> stop(request.flow());
      case FlowRequest.Keep _, FlowRequest.Pull _ -> {
        Flow flow = running.get(request.flow());
        if (flow != null) {
          flow.heardNanos = clock.monotonicNanos();
        }
      }
    }
  }

  private void open(NodeId gateway, FlowRequest.Id id, FlowRequest.Open task) {
    Flow flow =
        factory.create(
            task,
            transactions.borrow(
                new TransactionHeader(id.transaction(), null, gateway, task.snapshot())));
    flow.heardNanos = clock.monotonicNanos();
    if (running.size() < RUNNING_MAX && running.putIfAbsent(id, flow) == null) {
      scheduler.spawn(
          "flow",
          () -> {
            try (Work _ = admission.begin(new Account(task.priority()), StopSignal.NEVER);
                Span _ = Span.continuing(tracer, "flow", task.trace())) {
              flow.run(this);
            }
          });
      clock.schedule(BEAT, () -> beat(id));
    }
  }

  private void beat(FlowRequest.Id id) {
    Flow flow = running.get(id);
    if (flow == null || clock.monotonicNanos() - flow.heardNanos > ORPHAN_AFTER.toNanos()) {
      stop(id);
    } else {
      flow.flush();
      clock.schedule(BEAT, () -> beat(id));
    }
  }

  private void stop(FlowRequest.Id id) {
    Flow flow = running.remove(id);
    if (flow != null) {
      flow.stop();
    }
  }

  public int size() {
    return running.size();
  }

  @Override
  public void close() {
    running.keySet().forEach(this::stop);
  }
}
