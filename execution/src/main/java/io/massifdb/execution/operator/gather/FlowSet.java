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
import io.massifdb.kvapi.ScanFilter;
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

/// The gateway's handle on the flows of one Gather. There is one flow per range or piece of a
/// range, and a limited window of them runs at a time.
///
/// They are read in key order, so rows arrive as from a single scan. Confined to the query's
/// thread.
final class FlowSet implements AutoCloseable {
  private static final int CREDIT_BYTES = 256 << 10;
  private static final int FLOWS_PER_NODE = 2;
  private static final int WINDOW_MAX = 32;

  private record Started(RangePart part, FlowRequest.Id id) {}

  private final Flows flows;
  private final Transaction transaction;
  private final ScanFilter filter;
  private final Deque<RangePart> waiting;
  private final Deque<Started> started = new ConcurrentLinkedDeque<>();
  private final int window;

  /// Nodes on which a flow has failed. They are skipped, so that an unreachable node costs one
  /// timeout, not one per range.
  private final Set<NodeId> shunned = new TreeSet<>();

  private int frames;
  private volatile boolean closed;

  /// @param filter what the flows take from the spans that they scan
  FlowSet(FlowTargets targets, ScanFilter filter) {
    this.filter = filter;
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

  /// Closes the current flow and moves to the next. Returns null if there is none.
  @Nullable RangePart advance(byte[] fragment, ExecutionContext context) {
    if (!started.isEmpty()) {
      tell(started.removeFirst(), new FlowRequest.Close());
    } else if (!waiting.isEmpty()) {
      keepAlive();
    }
    while (started.size() < window && !waiting.isEmpty()) {
      RangePart part = waiting.removeFirst();
      transaction.reads().addReads(part.spans().all(), filter, false);
      started.add(new Started(part, flows.newId(transaction.id())));
      if (!shunned.contains(part.node())) {
        // The flows of the window share the query's memory limit.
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

  /// Returns the next frame of the current flow, or null if that flow has failed.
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
    // The transaction already reports the range requests of local flows to the profile.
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

  /// Runs on the clock's thread, because the query's thread may be busy with rows for a long time.
  private void keepAlive() {
    if (!closed) {
      started.forEach(flow -> tell(flow, new FlowRequest.Keep()));
      flows.clock().schedule(Flows.BEAT, this::keepAlive);
    }
  }

  private void tell(Started flow, FlowRequest.Action action) {
    flows.send(flow.part().node(), new FlowRequest(flow.id(), action));
  }

  @Override
  public void close() {
    closed = true;
    started.forEach(flow -> tell(flow, new FlowRequest.Close()));
    started.clear();
    waiting.clear();
  }
}
