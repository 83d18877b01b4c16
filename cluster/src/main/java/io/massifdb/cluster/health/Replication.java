package io.massifdb.cluster.health;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.ReplicaDescriptor;
import io.massifdb.kvapi.placement.SpanPlacements;
import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Logs when ranges of this node have too few voters, or some that are down. It wakes no range.
final class Replication {
  /// Time for the allocator to add voters after nodes have joined.
  private static final Duration GRACE = Duration.ofSeconds(30);

  private final TroubleLog underReplicated =
      new TroubleLog(
          "all ranges of this node have all their replicas on live nodes again", Duration.ZERO);
  private final TroubleLog quorumLost =
      new TroubleLog("all ranges of this node have a quorum again", Duration.ZERO);

  private final int replicas;
  private final Supplier<SpanPlacements> placements;

  /// Since when some range has had too few voters; null while none has.
  private @Nullable Long shortSince;

  Replication(int replicas, Supplier<SpanPlacements> placements) {
    this.placements = placements;
    this.replicas = replicas;
  }

  /// With fewer `activeNodes` than replicas, the allocator adds no voters and none lack.
  int wantedVoters(long activeNodes) {
    return activeNodes >= replicas ? replicas : 0;
  }

  void check(List<RangeDescriptor> ranges, SortedSet<NodeId> down, long activeNodes, long now) {
    RangeHealth health = new RangeHealth(List.of(), wantedVoters(activeNodes), placements.get());
    int most = 0;
    long since = shortSince == null ? now : shortSince;
    boolean overdue = now - since >= GRACE.toNanos();
    int tooFew = 0;
    int reduced = 0;
    int lost = 0;
    for (RangeDescriptor range : ranges) {
      List<NodeId> voters =
          range.replicas().stream()
              .filter(it -> !it.learner())
              .map(ReplicaDescriptor::node)
              .toList();
      long live = voters.stream().filter(node -> !down.contains(node)).count();
      int wanted = health.votersWanted(range.span().start());
      most = voters.size() < wanted ? Math.max(most, wanted) : most;
      tooFew += voters.size() < wanted ? 1 : 0;
      reduced += live < voters.size() || (overdue && voters.size() < wanted) ? 1 : 0;
      lost += live <= voters.size() / 2 ? 1 : 0;
    }
    shortSince = tooFew == 0 ? null : since;
    String causes =
        (tooFew == 0 ? "" : "; with fewer than " + most + " voters: " + tooFew)
            + (down.isEmpty() ? "" : "; nodes down: " + down);
    underReplicated.update(
        reduced == 0 ? null : "under-replicated ranges: " + reduced + causes, now);
    quorumLost.update(
        lost == 0 ? null : "ranges that lost their quorum: " + lost + "; nodes down: " + down, now);
  }
}
