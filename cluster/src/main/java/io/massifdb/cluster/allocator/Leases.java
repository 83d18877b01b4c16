package io.massifdb.cluster.allocator;

import io.massifdb.cluster.allocator.ClusterView.Health;
import io.massifdb.cluster.allocator.ClusterView.Range;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Where leases go, each rule within what the earlier ones allow: away from nodes that are leaving
 * or draining; to the best lease preference; to the node from which nearly all requests come, or
 * else to the {@link Homes home} of their database; and, after {@link LoadBalance}, from a node
 * with many to one with fewer while they differ by more than the slack. The lease of the system
 * range, with which the oracle moves, follows a home that has nearly all load, or else the
 * timestamps that are drawn instead of requests and numbers.
 */
final class Leases {
  private Leases() {}

  static void place(Draft draft) {
    for (Range range : draft.free()) {
      NodeId holder = Objects.requireNonNull(range.leaseholder());
      Health health = draft.view().health(holder);
      boolean leaves = health == Health.LEAVING || health == Health.DRAINING;
      if ((leaves || draft.leaseRank(holder, range) > 0) && draft.mayTransferInHaste()) {
        heir(
                draft,
                range,
                node -> leaves || draft.leaseRank(node, range) < draft.leaseRank(holder, range))
            .ifPresent(heir ->
                transfer(
                    draft,
                    range,
                    heir,
                    leaves
                        ? holder + " is " + health.name().toLowerCase(Locale.ROOT)
                        : "the lease preferences"));
      }
    }
    for (Range range : draft.free()) {
      NodeId nearest = draft.view().nearest(range);
      if (nearest != null
          && !nearest.equals(range.leaseholder())
          && draft.view().health(nearest) == Health.LIVE
          && draft.mayLead(nearest, range)) {
        bring(draft, range, nearest);
      }
    }
  }

  /** The leases of a database move in one round, since a part of them gains little. */
  private static void bring(Draft draft, Range range, NodeId to) {
    Homes.Home home = draft.view().homes().get(range.id());
    if (home == null ? !draft.mayTransfer() : !draft.mayTransferInHaste()) {
      return;
    }
    String why = home == null ? "nearly all requests come from " + to : to + " is the home node";
    if (range.voters().contains(to)) {
      transfer(draft, range, to, why);
    } else if (home != null && home.isSettled()) {
      draft
          .withVoter(range, to)
          .ifPresent(wanted ->
              draft.add(
                  new Move.Change(range.id(), range.start(), range.voters(), wanted, to, why)));
    }
  }

  /** Of the other live voters the most preferred, and then the one with the fewest leases. */
  private static Optional<NodeId> heir(Draft draft, Range range, Predicate<NodeId> fits) {
    return range.voters().stream()
        .filter(
            node -> !node.equals(range.leaseholder()) && draft.view().health(node) == Health.LIVE)
        .filter(fits)
        .min(
            Comparator.comparingInt((NodeId node) -> draft.leaseRank(node, range))
                .thenComparingInt(node -> draft.leases().getOrDefault(node, 0))
                .thenComparing(Comparator.naturalOrder()));
  }

  static void balance(Draft draft) {
    Map<NodeId, Integer> counts = draft.leases();
    int sum = counts.values().stream().mapToInt(Integer::intValue).sum();
    int slack = Math.max(draft.settings().leaseSlack(), sum / Math.max(1, counts.size()) / 10);
    for (Range range : draft.free()) {
      NodeId holder = Objects.requireNonNull(range.leaseholder());
      if (draft.mayTransfer()
          && range.id() != RangeId.SYSTEM.value()
          && !holder.equals(draft.view().nearest(range))) {
        heir(draft, range, node -> draft.mayLead(node, range) && draft.loads().hasRoom(node, range))
            .filter(heir -> counts.getOrDefault(holder, 0) - counts.getOrDefault(heir, 0) > slack)
            .ifPresent(
                heir -> transfer(draft, range, heir, holder + " has more leases than " + heir));
      }
    }
  }

  private static void transfer(Draft draft, Range range, NodeId to, String why) {
    draft.add(new Move.Transfer(range.id(), range.start(), to, why));
  }
}
