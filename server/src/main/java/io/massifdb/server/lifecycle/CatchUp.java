package io.massifdb.server.lifecycle;

import io.massifdb.cluster.health.RangeHealth;
import io.massifdb.cluster.membership.ClusterReply.RangeReport;
import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.placement.SpanPlacements;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Tells when a node that has started has applied what its ranges had applied at that time. Before
/// that, a range that loses another node would have to wait for this one. Ranges without a majority
/// do not count: they could keep all nodes from getting ready. Confined to one thread.
public final class CatchUp {
  private final NodeId self;
  private @Nullable Map<Long, Long> goals;

  public CatchUp(NodeId self) {
    this.self = self;
  }

  /// The first report sets the goals; later ones drop ranges that have merged or left the node. A
  /// report in which the system range has no majority is ignored as incomplete.
  public void note(StatusReport report) {
    RangeHealth health = RangeHealth.of(report, SpanPlacements.DEFAULT);
    if (report.ranges().stream()
        .noneMatch(range -> range.id() == RangeId.SYSTEM.value() && hasMajority(range, health))) {
      return;
    }
    Map<Long, Long> before = goals;
    Map<Long, Long> now = new TreeMap<>();
    for (RangeReport range : report.ranges()) {
      boolean votes = range.replicas().contains(self) && !range.learners().contains(self);
      Long goal = before == null ? Long.valueOf(range.appliedIndex()) : before.get(range.id());
      if (votes && goal != null && hasMajority(range, health)) {
        now.put(range.id(), goal);
      }
    }
    goals = now;
  }

  /// How many ranges are still behind; -1 while that is not known.
  ///
  /// @param applied the applied index of each replica of the node, by range
  public int behind(Map<Long, Long> applied) {
    Map<Long, Long> open = goals;
    if (open == null) {
      return -1;
    }
    open.entrySet().removeIf(goal -> applied.getOrDefault(goal.getKey(), -1L) >= goal.getValue());
    return open.size();
  }

  private static boolean hasMajority(RangeReport range, RangeHealth health) {
    return health.state(range.start(), range.replicas(), range.learners())
        != RangeHealth.State.UNAVAILABLE;
  }
}
