package io.massifdb.execution.profile;

import io.massifdb.execution.access.DataReads;
import io.massifdb.execution.operator.Operator;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.planner.explain.NodeRun;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.txnlayer.RequestCost;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The statistics of each node of a running plan, for EXPLAIN ANALYZE. Confined to the query's
/// thread, except for [#add].
///
/// A request is attributed to the running plan node, or to the root if none is running, as during
/// the commit. Pages that are read ahead arrive while other nodes run, so they are attributed to
/// the last reader of their index.
public final class PlanProfile {
  private final LongSupplier nanos;
  private final IdentityHashMap<PhysicalPlan, NodeMeasure> measures = new IdentityHashMap<>();
  private final Queue<RequestCost> arrived = new ConcurrentLinkedQueue<>();
  private final Map<KeySpan, PhysicalPlan> scanners = new HashMap<>();
  private final Deque<PhysicalPlan> running = new ArrayDeque<>();
  private @Nullable PhysicalPlan root;

  /// @param nanos a monotonic clock
  public PlanProfile(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /// May be called from any thread.
  public void add(RequestCost cost) {
    arrived.add(cost);
  }

  /// Wraps the node's operator to measure it. Call it for the inputs before their parent.
  public Operator measured(PhysicalPlan node, Operator operator) {
    root = node;
    return new MeasuredOperator(operator, node, this);
  }

  /// Wraps one run of a scan that has no operator of its own, to measure it.
  public DataReads.Chunks measured(PhysicalPlan scan, DataReads.Chunks chunks) {
    return new MeasuredChunks(chunks, scan, this);
  }

  /// Counts rows that a node has dealt with, but not delivered.
  public void addRows(PhysicalPlan node, long rows) {
    measure(node).rows += rows;
  }

  /// Marks the node as running until [#leave]. Both return the current time.
  long enter(PhysicalPlan node) {
    settle();
    running.push(node);
    if (node instanceof PhysicalPlan.IndexScan scan) {
      scanners.put(scan.index().span(), scan);
    }
    return nanos.getAsLong();
  }

  long leave() {
    settle();
    running.pop();
    return nanos.getAsLong();
  }

  private void settle() {
    for (RequestCost cost = arrived.poll(); cost != null; cost = arrived.poll()) {
      measure(nodeChargedFor(cost)).add(cost);
    }
  }

  private PhysicalPlan nodeChargedFor(RequestCost cost) {
    PhysicalPlan now = Objects.requireNonNull(running.isEmpty() ? root : running.peek());
    if (!(cost instanceof RequestCost.OfRange request)
        || !request.scans()
        || (now instanceof PhysicalPlan.LookupJoin join
            && join.entries().index().span().contains(request.key()))) {
      return now;
    }
    return scanners.entrySet().stream()
        .filter(scanner -> scanner.getKey().contains(request.key()))
        .map(Map.Entry::getValue)
        .findAny()
        .orElse(now);
  }

  public NodeMeasure measure(PhysicalPlan node) {
    return measures.computeIfAbsent(node, _ -> new NodeMeasure());
  }

  /// Returns the node's statistics so far, or null if it is not part of this plan.
  public @Nullable NodeRun run(PhysicalPlan node) {
    settle();
    NodeMeasure measure = measures.get(node);
    return measure == null ? null : measure.toRun();
  }
}
