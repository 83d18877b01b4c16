package io.massifdb.cluster.health;

import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.cluster.membership.InitialRanges;
import io.massifdb.cluster.membership.NodeStanding;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.placement.SpanPlacements;
import java.util.List;
import java.util.Locale;

/// Judges ranges by which nodes answer, for the metrics, SQL and the console alike.
///
/// @param votersWanted 0 while the cluster is too small for the allocator to add voters
public record RangeHealth(List<NodeId> unreachable, int votersWanted, SpanPlacements placements) {
  /// A range without a quorum does not also count as under-replicated.
  public enum State {
    OK,
    UNDER_REPLICATED,
    UNAVAILABLE;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public static RangeHealth of(StatusReport report, SpanPlacements placements) {
    long active =
        report.members().stream()
            .map(member -> report.standings().getOrDefault(member.id(), NodeStanding.ACTIVE))
            .filter(standing -> standing == NodeStanding.ACTIVE)
            .count();
    int wanted = InitialRanges.REPLICATION_FACTOR;
    return new RangeHealth(report.unreachable(), active >= wanted ? wanted : 0, placements);
  }

  int votersWanted(Key start) {
    return votersWanted == 0 ? 0 : placements.at(start).replicas();
  }

  public State state(Key start, List<NodeId> replicas, List<NodeId> learners) {
    int voters = 0;
    int live = 0;
    for (NodeId replica : replicas) {
      if (!learners.contains(replica)) {
        voters++;
        live += unreachable.contains(replica) ? 0 : 1;
      }
    }
    if (live * 2 <= voters) {
      return State.UNAVAILABLE;
    }
    return live < Math.max(voters, votersWanted(start)) ? State.UNDER_REPLICATED : State.OK;
  }
}
