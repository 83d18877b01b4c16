package io.massifdb.execution.profile;

import io.massifdb.execution.flow.FlowFrame;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.Waits;
import io.massifdb.planner.explain.NodeRun;
import io.massifdb.planner.explain.Traffic;
import io.massifdb.txnlayer.RequestCost;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Accumulates the statistics of one plan node.
public final class NodeMeasure {
  long loops;
  long rows;
  long nanosToFirst;
  long nanos;
  public long spilledBytes;

  private final Set<RangeId> ranges = new HashSet<>();
  private final Set<NodeId> nodes = new TreeSet<>();
  private long requests;
  private long retries;
  private long bytes;
  private Waits waits = Waits.NONE;

  void add(RequestCost cost) {
    waits = waits.plus(cost.waits());
    if (cost instanceof RequestCost.OfRange request) {
      requests++;
      bytes += request.bytes();
      if (request.answered()) {
        ranges.add(request.range());
        nodes.add(request.node());
      } else {
        retries++;
      }
    }
  }

  NodeRun toRun() {
    Traffic traffic =
        new Traffic(requests, retries, bytes, ranges.size(), List.copyOf(nodes), waits);
    return new NodeRun(loops, rows, nanosToFirst, nanos, spilledBytes, traffic);
  }

  public FlowFrame.StageStats toStageStats() {
    return new FlowFrame.StageStats(rows, nanosToFirst, nanos, spilledBytes);
  }

  /// Adds the statistics of one run in a flow.
  public void addRun(FlowFrame.StageStats effort) {
    loops++;
    rows += effort.rows();
    nanosToFirst += effort.nanosToFirst();
    nanos += effort.nanos();
    spilledBytes += effort.spilledBytes();
  }
}
