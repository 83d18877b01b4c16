package io.massifdb.cluster.allocator;

import io.massifdb.cluster.allocator.ClusterView.Health;
import io.massifdb.cluster.allocator.ClusterView.Range;
import io.massifdb.kvapi.NodeId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/// Places leases. Each rule works within what the earlier ones allow:
///
/// - off nodes that are leaving or draining;
/// - to the best lease preference;
/// - to the node nearest to its requests ([ClusterView#nearest]);
/// - after [LoadBalance], to nodes with fewer leases while counts differ by more than the slack.
///   Only leases that no other rule cares for move that way ([ClusterView#isLoose]).
///
/// Only the first rule gives a lease to a cold node, and only if no other voter can take it.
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
                node ->
                    leaves
                        || (draft.view().takesLeases(node)
                            && draft.leaseRank(node, range) < draft.leaseRank(holder, range)))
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
          && draft.view().takesLeases(nearest)
          && draft.mayLead(nearest, range)) {
        bring(draft, range, nearest);
      }
    }
  }

  /// A unit's leases move in one round, because moving only some of them gains little.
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

  /// Picks another live voter: a warm one, then by lease preference, then by fewest leases.
  private static Optional<NodeId> leaseTarget(
      AllocationDraft draft, Range range, Predicate<NodeId> fits) {
    return range.voters().stream()
        .filter(
            node -> !node.equals(range.leaseholder()) && draft.view().health(node) == Health.LIVE)
        .filter(fits)
        .min(
            Comparator.comparing((NodeId node) -> draft.view().isCold(node))
                .thenComparingInt(node -> draft.leaseRank(node, range))
                .thenComparingInt(node -> draft.leases().getOrDefault(node, 0))
                .thenComparing(Comparator.naturalOrder()));
  }

  /// A scanned range would leave its cached rows behind. So it moves only if that also evens out
  /// the numbers of scanned ranges.
  static void balance(AllocationDraft draft) {
    ClusterView view = draft.view();
    Map<NodeId, Integer> counts = draft.leases();
    int sum = counts.values().stream().mapToInt(Integer::intValue).sum();
    int slack = Math.max(draft.settings().leaseSlack(), sum / Math.max(1, counts.size()) / 10);
    Map<NodeId, Integer> scanned = new HashMap<>();
    for (Range range : view.ranges()) {
      NodeId holder = range.leaseholder();
      if (holder != null && view.scanned().contains(range.id())) {
        scanned.merge(holder, 1, Integer::sum);
      }
    }
    for (Range range : draft.free()) {
      if (!draft.mayTransfer() || !view.isLoose(range)) {
        continue;
      }
      NodeId holder = Objects.requireNonNull(range.leaseholder());
      boolean isScanned = view.scanned().contains(range.id());
      NodeId target =
          leaseTarget(
                  draft,
                  range,
                  node ->
                      view.takesLeases(node)
                          && draft.mayLead(node, range)
                          && draft.loads().hasRoom(node, range)
                          && (!isScanned || lead(scanned, holder, node) > 1))
              .orElse(null);
      if (target != null && lead(counts, holder, target) > slack) {
        transfer(draft, range, target, holder + " has more leases than " + target);
        if (isScanned) {
          scanned.merge(holder, -1, Integer::sum);
          scanned.merge(target, 1, Integer::sum);
        }
      }
    }
  }

  private static int lead(Map<NodeId, Integer> counts, NodeId node, NodeId over) {
    return counts.getOrDefault(node, 0) - counts.getOrDefault(over, 0);
  }

  private static void transfer(AllocationDraft draft, Range range, NodeId to, String why) {
    draft.add(new Move.Transfer(range.id(), range.start(), to, why));
  }
}
