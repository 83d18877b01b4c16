package io.massifdb.cluster.allocator;

import io.massifdb.kvapi.NodeId;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Finds the gateway that sends nearly all requests to one range of tenant groups. Its clients may
/// be tied to that node or may go wherever the lease is, and nothing tells the two apart. Confined
/// to the allocator's thread.
final class GroupGateway {
  private static final double SHARE_TO_GET = 0.8;
  private static final double SHARE_TO_KEEP = 0.5;

  /// A share that differs from these by so much leaves no doubt.
  private static final double FAR = 0.12;

  /// Fewer short requests may be those of a few transactions.
  private static final double REQUESTS_MIN = 100;

  /// The counts lose two thirds of their weight in this time, or once this many more have come.
  private static final double MEMORY_SECONDS = 60;

  private static final double MEMORY_REQUESTS = 2_000;

  private static final Duration LASTING = Duration.ofSeconds(30);

  /// Clients that follow a lease late would otherwise be chased by it for ever. So the wait for
  /// them doubles with each move to a gateway, until the lease has stayed for ten minutes.
  private static final long WAIT_NANOS = Duration.ofSeconds(3).toNanos();

  private static final int DOUBLINGS_MAX = 7;
  private static final long STAYED_NANOS = Duration.ofMinutes(10).toNanos();

  /// The gateway that the lease has left because of its load, and the range's weight then.
  private record Pushed(NodeId from, double weight) {}

  private final Map<NodeId, Double> counts = new TreeMap<>();
  private Verdict<Optional<NodeId>> main = new Verdict<>(Optional.empty());
  private long movedNanos;
  private int follows;
  private @Nullable Pushed pushed;

  /// The lease has moved away from a gateway, and no requests have shown since that there is none.
  private boolean hadOne;

  GroupGateway(long nowNanos) {
    movedNanos = nowNanos;
  }

  /// @param rates the short requests per second that each node has sent
  void round(Map<NodeId, Float> rates, double seconds, long nowNanos) {
    double fresh = rates.values().stream().mapToDouble(Float::doubleValue).sum() * seconds;
    double kept = StrictMath.exp(-seconds / MEMORY_SECONDS - fresh / MEMORY_REQUESTS);
    counts.replaceAll((_, count) -> count * kept);
    rates.forEach((node, rate) -> counts.merge(node, rate * seconds, Double::sum));
    follows = nowNanos - movedNanos > STAYED_NANOS ? 0 : follows;
    double all = counts.values().stream().mapToDouble(Double::doubleValue).sum();
    if (all < REQUESTS_MIN || nowNanos - movedNanos < WAIT_NANOS << follows) {
      return;
    }
    NodeId present = node();
    NodeId most =
        counts.entrySet().stream().max(Map.Entry.comparingByValue()).orElseThrow().getKey();
    double share = counts.getOrDefault(most, 0.0) / all;
    double enough = most.equals(present) ? SHARE_TO_KEEP : SHARE_TO_GET;
    Optional<NodeId> proposal = share >= enough ? Optional.of(most) : Optional.empty();
    hadOne &= proposal.isPresent();
    NodeId found =
        main.weigh(proposal, Math.abs(share - enough) > FAR, LASTING, nowNanos).orElse(null);
    if (found != null && pushed != null && !found.equals(pushed.from)) {
      pushed = null;
    }
  }

  /// Called when the allocator moves the lease.
  ///
  /// @param from null if that node could not have kept it
  void moves(@Nullable NodeId from, NodeId to, double weight) {
    if (to.equals(node())) {
      follows = Math.min(follows + 1, DOUBLINGS_MAX);
    } else if (from != null && from.equals(node())) {
      pushed = new Pushed(from, weight);
    }
  }

  /// Called when the lease has moved, for whatever reason. The clients may come along.
  void hasMoved(NodeId to, long nowNanos) {
    movedNanos = nowNanos;
    if (!to.equals(node())) {
      hadOne |= node() != null;
      counts.clear();
      main = new Verdict<>(Optional.empty());
    }
  }

  @Nullable NodeId node() {
    return main.value().orElse(null);
  }

  /// Whether the range has a gateway, or had one before a move and may turn out to have one again.
  boolean isLikely() {
    return hadOne || node() != null;
  }

  /// The weight that was too much for [#node], or 0. A group's clients are faster when it is near
  /// them, so it would weigh that much again.
  double pushedWeight() {
    return pushed != null && pushed.from.equals(node()) ? pushed.weight : 0;
  }
}
