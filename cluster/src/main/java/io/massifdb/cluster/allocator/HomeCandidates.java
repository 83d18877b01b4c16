package io.massifdb.cluster.allocator;

import io.massifdb.kvapi.NodeId;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Compares the live nodes as the home of one unit, in one round.
final class HomeCandidates {
  /// A node that serves this part of a unit's short requests has gathered it.
  private static final double GATHERED = 0.75;

  /// The factor by which a gateway must out-send a home to replace it.
  private static final double TIMES_MORE = 1.5;

  /// A smaller lead, in short requests per second, is not worth a move.
  private static final double LEAD_MIN = 5;

  private static final double FAR_TIMES_MORE = 3;

  /// A lead of this many roots of both rates is no chance, even with twenty requests to a
  /// transaction.
  private static final double FAR_ROOTS = 6.4;

  /// Zone configurations may let a node lead only some of a unit's ranges. These are the parts of
  /// what the best node may lead that a new and a present home must reach.
  private static final double SUITED_TO_GET = 0.8;

  private static final double SUITED_TO_KEEP = 0.5;

  private final UnitLoad use;
  private final ClusterView view;
  private final Predicate<NodeId> fits;

  /// For each live node, the short requests of the ranges that it may lead.
  private final Map<NodeId, Double> suited = new TreeMap<>();

  private final double mostSuited;

  /// @param fits whether the node can take the unit's load
  HomeCandidates(UnitLoad use, ClusterView view, Predicate<NodeId> fits) {
    this.use = use;
    this.view = view;
    this.fits = fits;
    for (NodeId node : view.live()) {
      suited.put(node, use.shortRequestsOf(range -> view.suits(node, range)));
    }
    mostSuited = suited.values().stream().mapToDouble(Double::doubleValue).max().orElse(0);
  }

  static boolean hasGathered(NodeId node, UnitLoad use) {
    return use.servedBy(node) >= GATHERED * use.shortRequests();
  }

  /// Picks the node that serves most short requests, unless another gateway sends clearly more. A
  /// node that has gathered the unit may be the home of an earlier allocator, so it yields only to
  /// a gateway that is far ahead. Returns null if no node will do.
  @Nullable NodeId best() {
    NodeId present = eligible().max(Comparator.comparingDouble(use::servedBy)).orElse(null);
    if (present == null) {
      return null;
    }
    return aheadOf(present)
        .filter(it -> !hasGathered(present, use) || isFarAhead(it, present))
        .orElse(fits.test(present) ? present : null);
  }

  /// The gateway that sends most, if it can be the home and sends clearly more than the given node.
  Optional<NodeId> aheadOf(NodeId present) {
    return eligible()
        .filter(it -> use.sentBy(it) > TIMES_MORE * use.sentBy(present) + LEAD_MIN)
        .filter(it -> view.takesLeases(it) && fits.test(it))
        .max(Comparator.comparingDouble(use::sentBy));
  }

  boolean isFarAhead(NodeId gateway, NodeId present) {
    double more = use.sentBy(gateway);
    double less = use.sentBy(present);
    return more >= FAR_TIMES_MORE * less && more - less > FAR_ROOTS * Math.sqrt(more + less);
  }

  boolean mayStayAt(NodeId home) {
    Double its = suited.get(home);
    return its != null && its >= SUITED_TO_KEEP * mostSuited;
  }

  /// Whether [#mayStayAt] does not depend on how the requests happen to fall.
  boolean isClearAbout(NodeId home) {
    double its = suited.getOrDefault(home, 0.0);
    return its == 0 || its == mostSuited;
  }

  private Stream<NodeId> eligible() {
    return suited.entrySet().stream()
        .filter(it -> it.getValue() > 0 && it.getValue() >= SUITED_TO_GET * mostSuited)
        .map(Map.Entry::getKey);
  }
}
