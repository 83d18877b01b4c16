package io.massifdb.execution.operator.gather;

import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.flow.FlowFrame;
import io.massifdb.execution.flow.FlowRequest;
import io.massifdb.execution.flow.FlowTargets;
import io.massifdb.execution.flow.Flows;
import io.massifdb.execution.memory.MemoryBudget;
import io.massifdb.execution.profile.PlanProfile;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Waits;
import io.massifdb.kvapi.admission.Priority;
import io.massifdb.kvapi.admission.WaitEvent;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.trace.Span;
import io.massifdb.txnlayer.RangePart;
import io.massifdb.txnlayer.RequestCost;
import io.massifdb.txnlayer.Transaction;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.jspecify.annotations.Nullable;

/// The flows of one Gather, seen from the gateway: one for each range or piece of one, of which a
/// window runs at a time.
///
/// They are read in key order, so rows come as they would from one scan. Confined to the query's
/// thread.
final class FlowSet implements AutoCloseable {
  private static final int CREDIT_BYTES = 256 << 10;
  private static final int FLOWS_PER_NODE = 2;
  private static final int WINDOW_MAX = 32;

  private record Started(RangePart part, FlowRequest.Id id) {}

  private final Flows flows;
  private final Transaction transaction;
  private final Deque<RangePart> waiting;
  private final Deque<Started> started = new ConcurrentLinkedDeque<>();
  private final int window;

  /// Nodes on which a flow has failed: one that is cut off shall cost one timeout, not one a range.
  private final Set<NodeId> shunned = new TreeSet<>();

  private int frames;
  private volatile boolean closed;

  FlowSet(FlowTargets targets) {
    this.flows = targets.flows();
    this.transaction = targets.transaction();
    List<RangePart> parts = targets.parts();
    this.waiting = new ArrayDeque<>(parts);
    this.window =
        Math.clamp(
            FLOWS_PER_NODE * parts.stream().map(RangePart::node).distinct().count(),
            1,
            Math.min(parts.size(), WINDOW_MAX));
  }

  /// Ends the flow that was read last and turns to the next; null when there is none.
  @Nullable RangePart advance(byte[] fragment, ExecutionContext context) {
    if (!started.isEmpty()) {
      tell(started.removeFirst(), new FlowRequest.Close());
    } else if (!waiting.isEmpty()) {
      keepAlive();
    }
    while (started.size() < window && !waiting.isEmpty()) {
      RangePart part = waiting.removeFirst();
      transaction.addReads(part.spans().all(), false);
      started.add(new Started(part, flows.newId(transaction.id())));
      if (!shunned.contains(part.node())) {
        // Together they hold no more than the query may.
        MemoryBudget memory = context.memory();
        tell(
            started.getLast(),
            new FlowRequest.Open(
                transaction.readTimestamp(),
                fragment,
                part.spans(),
                FlowRequest.Wiring.NONE,
                CREDIT_BYTES,
                Math.min(memory.operatorBytes(), memory.limitBytes() / window / 4),
                memory.limitBytes() / window,
                context.profile() != null,
                transaction.lockTimeout(),
                Objects.requireNonNullElse(Work.priority(), Priority.FRESH),
                Span.current().context()));
      }
    }
    frames = 0;
    return started.isEmpty() ? null : started.getFirst().part();
  }

  /// The next frame of the present flow; null when that has failed.
  @Nullable FlowFrame pull(ExecutionContext context) {
    Started flow = started.getFirst();
    RangePart part = flow.part();
    FlowFrame frame =
        shunned.contains(part.node())
            ? null
            : await(
                flows.pull(
                    part.node(),
                    flow.id(),
                    new FlowRequest.Pull(FlowRequest.Pull.FOR_GATEWAY, frames++)),
                context.evaluation());
    if (frame == null) {
      shunned.add(part.node());
      tell(flow, new FlowRequest.Close());
    }
    PlanProfile profile = context.profile();
    // What flows of this node ask of their ranges the profile is told by the transaction.
    if (profile != null && (frame == null || !part.node().equals(flows.self()))) {
      profile.add(
          new RequestCost.OfRange(
              part.spans().hull().start(),
              false,
              part.range(),
              part.node(),
              frame == null ? 0 : frame.bytes(),
              frame != null,
              new Waits(frame == null ? 0 : frame.lockWaitNanos(), 0, 0)));
    }
    return frame;
  }

  private @Nullable FlowFrame await(CompletableFuture<FlowFrame> frame, EvaluationContext session) {
    try (var _ = Work.waits().during(WaitEvent.RANGE_READ)) {
      flows.await(frame, session);
    }
    return frame.isCompletedExceptionally() ? null : frame.resultNow();
  }

  /// On the clock's thread: the query's may be busy with rows for long.
  private void keepAlive() {
    if (!closed) {
      started.forEach(flow -> tell(flow, new FlowRequest.Keep()));
      flows.clock().schedule(Flows.BEAT, this::keepAlive);
    }
  }

  private void tell(Started flow, FlowRequest.Action action) {
    flows.tell(flow.part().node(), new FlowRequest(flow.id(), action));
  }

  @Override
  public void close() {
    closed = true;
    started.forEach(flow -> tell(flow, new FlowRequest.Close()));
    started.clear();
    waiting.clear();
  }
}
