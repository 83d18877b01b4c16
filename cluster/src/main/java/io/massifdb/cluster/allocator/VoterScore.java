package io.massifdb.cluster.allocator;

import io.massifdb.cluster.allocator.ClusterView.Health;
import io.massifdb.cluster.placement.Spread;
import io.massifdb.kvapi.Locality;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.placement.Placement;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/// Scores a set of nodes as the voters of a range. Lower is better, and components are compared in
/// order. [Repair] improves the score, and no balancing rule worsens it.
///
/// @param leaseRank the rank of the best lease preference that a voter meets
record VoterScore(int dead, int leaving, Spread spread, int full, int leaseRank)
    implements Comparable<VoterScore> {
  private static final Comparator<VoterScore> ORDER =
      Comparator.comparingInt(VoterScore::dead)
          .thenComparingInt(VoterScore::leaving)
          .thenComparing(VoterScore::spread)
          .thenComparingInt(VoterScore::full)
          .thenComparingInt(VoterScore::leaseRank);

  static VoterScore of(ClusterView view, Placement placement, Collection<NodeId> voters) {
    List<Health> health = voters.stream().map(view::health).toList();
    List<Locality> places = voters.stream().map(view::locality).toList();
    return new VoterScore(
        Collections.frequency(health, Health.DEAD),
        Collections.frequency(health, Health.LEAVING),
        Spread.of(placement, places),
        Collections.frequency(health, Health.FULL),
        places.stream().mapToInt(placement::leaseRank).min().orElse(0));
  }

  boolean isBetterThan(VoterScore other) {
    return compareTo(other) < 0;
  }

  @Override
  public int compareTo(VoterScore other) {
    return ORDER.compare(this, other);
  }
}
