package io.massifdb.txnlayer.peers;

import io.massifdb.kvapi.Locality;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.ReplicaDescriptor;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.txnlayer.routing.PeerWatch;
import io.massifdb.txnlayer.routing.ReplicaChoice;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Prefers this node, then its zone, then its region, then the shortest round trip. Among equals it
/// takes the leaseholder, which never lags. It avoids unresponsive nodes and, for a while, nodes
/// that failed to catch up.
public final class NearestReplica implements ReplicaChoice {
  /// A follower that takes this long to decline was waiting for its log. One that meets an intent
  /// declines at once.
  private static final Duration BEHIND = Duration.ofMillis(400);

  private static final long AVOIDED_NANOS = Duration.ofSeconds(5).toNanos();

  /// A follower is chosen over the leaseholder only if it saves this much plus a third of the round
  /// trip.
  private static final long SAVING_NANOS_MIN = Duration.ofMillis(2).toNanos();

  private enum Distance {
    NODE,
    ZONE,
    REGION,
    BEYOND
  }

  private final NodeDescriptor self;
  private final Function<NodeId, Locality> localities;
  private final PeerWatch peers;
  private final Clock clock;
  private final Map<NodeId, Long> behindNanos = new ConcurrentHashMap<>();

  public NearestReplica(
      NodeDescriptor self, Function<NodeId, Locality> localities, PeerWatch peers, Clock clock) {
    this.self = self;
    this.localities = localities;
    this.peers = peers;
    this.clock = clock;
  }

  @Override
  public @Nullable NodeId nearest(RangeDescriptor range, @Nullable NodeId leaseholder) {
    NodeId best = null;
    for (ReplicaDescriptor replica : range.replicas()) {
      NodeId node = replica.node();
      if (!replica.learner()
          && !seemsSilent(node)
          && (best == null || isBetter(node, best, leaseholder))) {
        best = node;
      }
    }
    return best;
  }

  private boolean isBetter(NodeId node, NodeId other, @Nullable NodeId leaseholder) {
    int order = Boolean.compare(isBehind(node, leaseholder), isBehind(other, leaseholder));
    order = order != 0 ? order : distance(node).compareTo(distance(other));
    return order != 0 ? order < 0 : cost(node, leaseholder) < cost(other, leaseholder);
  }

  private Distance distance(NodeId node) {
    if (node.equals(self.id())) {
      return Distance.NODE;
    }
    Locality here = self.locality();
    Locality there = localities.apply(node);
    if (!here.zone().isEmpty() && here.equals(there)) {
      return Distance.ZONE;
    }
    return !here.region().isEmpty() && here.region().equals(there.region())
        ? Distance.REGION
        : Distance.BEYOND;
  }

  private long cost(NodeId node, @Nullable NodeId leaseholder) {
    long roundTrip = peers.roundTripNanos(node);
    if (node.equals(leaseholder)) {
      return roundTrip;
    }
    return roundTrip < 0 ? Long.MAX_VALUE : roundTrip + roundTrip / 2 + SAVING_NANOS_MIN;
  }

  private boolean isBehind(NodeId node, @Nullable NodeId leaseholder) {
    Long since = behindNanos.get(node);
    return since != null
        && !node.equals(leaseholder)
        && clock.monotonicNanos() - since < AVOIDED_NANOS;
  }

  @Override
  public void declined(NodeId node, Duration after) {
    if (after.compareTo(BEHIND) >= 0) {
      behindNanos.put(node, clock.monotonicNanos());
    }
  }

  @Override
  public boolean seemsSilent(NodeId node) {
    return peers.seemsSilent(node);
  }

  @Override
  public long distanceNanos(NodeId node) {
    return peers.distanceNanos(node);
  }

  @Override
  public long farthestNanos() {
    return peers.farthestNanos();
  }
}
