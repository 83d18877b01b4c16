package io.massifdb.cluster.allocator;

import io.massifdb.cluster.allocator.Homes.Gathering;
import io.massifdb.cluster.allocator.Homes.Home;
import io.massifdb.kvapi.NodeId;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Decides where the system range's lease goes, and with it the oracle and the allocator:
///
/// - to a home that can serve nearly all short requests of the cluster;
/// - else nowhere, if its node serves half of them;
/// - else nowhere, if several tenant groups are in use. They leave the oracle's node, so it would
///   chase them for ever;
/// - else to the node that needs timestamps most ([OracleDemand]).
///
/// The second and third rules need no memory. So the allocator that starts at a home does not send
/// the oracle away again before it has found that home itself. Confined to the allocator's thread.
final class OraclePlace {
  private static final double SHARE_TO_GET = 0.9;
  private static final double SHARE_TO_KEEP = 0.5;

  /// A home with a smaller share is far from getting the oracle.
  private static final double SMALL_SHARE = 0.7;

  private static final double WHOLE_SHARE = 0.99;

  private final Verdict<Optional<NodeId>> target = new Verdict<>(Optional.empty());

  /// The node that should have the oracle, and the home that it is if that is the reason.
  record Target(NodeId node, @Nullable Home home) {}

  /// Returns empty if the oracle stays.
  ///
  /// @param holder the node that has it
  Optional<Target> round(
      NodeId holder,
      Collection<UnitLoad> units,
      Homes.Decision homes,
      GroupView groups,
      OracleDemand demand,
      long nowNanos) {
    double all = units.stream().mapToDouble(UnitLoad::shortRequests).sum() + groups.shortRequests();
    Gathering largest =
        homes.gatherings().values().stream()
            .max(Comparator.comparingDouble(Gathering::shortRequests))
            .filter(it -> all > 0 && it.shortRequests() >= SMALL_SHARE * all)
            .orElse(null);
    boolean isFarFromHome = largest == null || largest.home().node().equals(holder);
    if (largest != null && largest.shortRequests() >= SHARE_TO_GET * all) {
      Home home = largest.home();
      if (largest.isNew()) {
        target.set(Optional.of(home.node())); // It moves together with the leases.
      }
      boolean isAll = units.size() == 1 && largest.shortRequests() >= WHOLE_SHARE * all;
      return weigh(home.node(), holder, isFarFromHome || isAll, nowNanos)
          .map(node -> new Target(node, home));
    }
    double served =
        units.stream()
            .mapToDouble(use ->
                use.shortRequestsOf(
                    it -> holder.equals(it.leaseholder()) && homes.together().contains(it.id())))
            .sum();
    // Another node's allocator would not know that a unit has outgrown a home, and gather it again.
    boolean stays =
        served > SHARE_TO_KEEP * all
            || groups.bundles().size() > 1
            || (homes.hasOutgrownUnit() && !demand.isClear());
    NodeId needy = stays ? null : demand.target();
    boolean isClear =
        demand.isClear()
            && (needy == null
                ? isFarFromHome && demand.target() == null
                : served <= SHARE_TO_KEEP / 2 * all);
    return weigh(needy, holder, isClear, nowNanos).map(node -> new Target(node, null));
  }

  /// Staying needs no patience.
  private Optional<NodeId> weigh(
      @Nullable NodeId node, NodeId holder, boolean isClear, long nowNanos) {
    Optional<NodeId> proposal = Optional.ofNullable(node).filter(it -> !it.equals(holder));
    if (!proposal.equals(target.value()) && target.value().isPresent()) {
      target.set(Optional.empty());
    }
    return target.weigh(proposal, isClear, Duration.ZERO, nowNanos);
  }
}
