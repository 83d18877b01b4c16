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

/// Places leases. Each rule works within what the earlier ones allow:
///
/// - off nodes that are leaving or draining;
/// - to the best lease preference;
/// - to the gateway that sends nearly all requests, or else to the database's home ([Homes]);
/// - after [LoadBalance], to nodes with fewer leases while counts differ by more than the slack.
///
/// The system range's lease carries the oracle. It follows a home that has nearly all load, or else
/// the demand for timestamps.
final class Leases {
  private Leases() {}

  static void place(AllocationDraft draft) {
    for (Range range : draft.free()) {
      NodeId holder = Objects.requireNonNull(range.leaseholder());
      Health health = draft.view().health(holder);
      boolean leaves = health == Health.LEAVING || health == Health.DRAINING;
      if ((leaves || draft.leaseRank(holder, range) > 0) && draft.mayTransferUrgently()) {
        leaseTarget(
                draft,
                range,
                node -> leaves || draft.leaseRank(node, range) < draft.leaseRank(holder, range))
            .ifPresent(target ->
                transfer(
                    draft,
                    range,
                    target,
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

  /// A database's leases move in one round, because moving only some of them gains little.
  private static void bring(AllocationDraft draft, Range range, NodeId to) {
    Homes.Home home = draft.view().homes().get(range.id());
    if (home == null ? !draft.mayTransfer() : !draft.mayTransferUrgently()) {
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

  /// Picks another live voter: by lease preference, then by fewest leases.
  private static Optional<NodeId> leaseTarget(
      AllocationDraft draft, Range range, Predicate<NodeId> fits) {
    return range.voters().stream()
        .filter(
            node -> !node.equals(range.leaseholder()) && draft.view().health(node) == Health.LIVE)
        .filter(fits)
        .min(
            Comparator.comparingInt((NodeId node) -> draft.leaseRank(node, range))
                .thenComparingInt(node -> draft.leases().getOrDefault(node, 0))
                .thenComparing(Comparator.naturalOrder()));
  }

  static void balance(AllocationDraft draft) {
    Map<NodeId, Integer> counts = draft.leases();
    int sum = counts.values().stream().mapToInt(Integer::intValue).sum();
    int slack = Math.max(draft.settings().leaseSlack(), sum / Math.max(1, counts.size()) / 10);
    for (Range range : draft.free()) {
      NodeId holder = Objects.requireNonNull(range.leaseholder());
      if (draft.mayTransfer()
          && range.id() != RangeId.SYSTEM.value()
          && !holder.equals(draft.view().nearest(range))) {
        leaseTarget(
                draft,
                range,
                node -> draft.mayLead(node, range) && draft.loads().hasRoom(node, range))
            .filter(
                target -> counts.getOrDefault(holder, 0) - counts.getOrDefault(target, 0) > slack)
            .ifPresent(target ->
                transfer(draft, range, target, holder + " has more leases than " + target));
      }
    }
  }

  private static void transfer(AllocationDraft draft, Range range, NodeId to, String why) {
    draft.add(new Move.Transfer(range.id(), range.start(), to, why));
  }
}
