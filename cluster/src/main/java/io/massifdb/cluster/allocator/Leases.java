package io.massifdb.cluster.allocator;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Leases go from nodes that are leaving; to the node from which nearly all requests come; and from
 * the one with the most to one with fewer while they differ by more than the slack. That of the
 * system range, with which the oracle moves, follows the timestamps that are drawn instead.
 */
final class Leases {
  private Leases() {}

  static void decide(Draft draft) {
    for (ClusterView.Range range : draft.free()) {
      NodeId holder = range.leaseholder();
      if (holder != null && draft.view().health(holder) == ClusterView.Health.LEAVING) {
        heir(draft, range)
            .filter(_ -> mayTransfer(draft))
            .ifPresent(heir ->
                draft.add(
                    new Move.Transfer(range.id(), range.start(), heir, holder + " is leaving")));
      }
    }
    for (ClusterView.Range range : draft.free()) {
      NodeId home = home(draft, range);
      if (home != null
          && !home.equals(range.leaseholder())
          && range.voters().contains(home)
          && draft.view().health(home) == ClusterView.Health.LIVE
          && mayTransfer(draft)) {
        draft.add(
            new Move.Transfer(
                range.id(), range.start(), home, "nearly all requests come from " + home));
      }
    }
    balance(draft);
  }

  /** Where requests to the range cost the fewest messages; null: anywhere. */
  private static @Nullable NodeId home(Draft draft, ClusterView.Range range) {
    return range.id() == RangeId.SYSTEM.value() ? draft.view().drawsMost() : range.wantedBy();
  }

  private static boolean mayTransfer(Draft draft) {
    int triples = Math.max(1, draft.live().size() / 3);
    return draft.transfers() < (long) triples * draft.settings().transfersPerRound();
  }

  /** The live voter with the fewest leases. */
  private static Optional<NodeId> heir(Draft draft, ClusterView.Range range) {
    return range.voters().stream()
        .filter(node -> draft.view().health(node) == ClusterView.Health.LIVE)
        .filter(node -> !node.equals(range.leaseholder()))
        .sorted()
        .min(Comparator.comparingInt(node -> draft.leases().getOrDefault(node, 0)));
  }

  private static void balance(Draft draft) {
    Map<NodeId, Integer> counts = draft.leases();
    int sum = counts.values().stream().mapToInt(Integer::intValue).sum();
    int slack = Math.max(draft.settings().leaseSlack(), sum / Math.max(1, counts.size()) / 10);
    for (ClusterView.Range range : draft.free()) {
      NodeId holder = range.leaseholder();
      NodeId heir = heir(draft, range).orElse(null);
      if (mayTransfer(draft)
          && holder != null
          && heir != null
          && range.id() != RangeId.SYSTEM.value()
          && !holder.equals(range.wantedBy())
          && counts.getOrDefault(holder, 0) - counts.getOrDefault(heir, 0) > slack) {
        draft.add(
            new Move.Transfer(
                range.id(), range.start(), heir, holder + " has more leases than " + heir));
      }
    }
  }
}
