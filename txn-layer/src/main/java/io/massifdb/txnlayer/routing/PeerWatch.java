package io.massifdb.txnlayer.routing;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Transport;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Pings other nodes and measures their response times. A partitioned node refuses nothing, so only
/// missing replies reveal it. There is no timer: a ping is sent when a waiting caller asks. The
/// results are hints that affect only speed. Thread-safe.
public final class PeerWatch {
  /// How often a waiting caller should ask, and the minimum time between two pings.
  public static final Duration STEP = Duration.ofMillis(200);

  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final long GRACE_NANOS = Duration.ofMillis(150).toNanos();
  private static final long LOST_NANOS = Duration.ofSeconds(1).toNanos();
  private static final long RECENT_NANOS = Duration.ofMillis(600).toNanos();
  private static final long NEVER = Long.MIN_VALUE;
  private static final int SMOOTHING = 4;
  private static final int SAMPLES = 4;

  /// @param silentSince when the first ping since the last answer was sent
  /// @param earlierPing when the ping before the last was sent
  /// @param roundTrip a moving average; -1 before the first answer
  private record Peer(long silentSince, long lastPing, long earlierPing, long roundTrip) {
    static final Peer UNKNOWN = new Peer(NEVER, NEVER, NEVER, -1);

    Peer pinged(long now) {
      return new Peer(silentSince == NEVER ? now : silentSince, now, lastPing, roundTrip);
    }

    /// A shorter round trip is adopted at once. A longer one is smoothed, since it is more often a
    /// pause than distance.
    Peer answered(long took) {
      long average =
          roundTrip < 0 || took < roundTrip ? took : roundTrip + (took - roundTrip) / SMOOTHING;
      return new Peer(NEVER, lastPing, earlierPing, average);
    }

    /// Returns how late the reply to a ping is, or a negative number if it is not late.
    long overdue(long sent, long now) {
      return sent == NEVER ? -1 : now - sent - GRACE_NANOS - 2 * Math.max(0, roundTrip);
    }
  }

  /// Load and pauses only ever lengthen a round trip, so the shortest of several is the distance.
  private record Distance(List<Long> samples, long nanos) {
    static Distance of(long took) {
      return new Distance(List.of(took), took);
    }

    Distance with(Distance next) {
      List<Long> last =
          Stream.concat(next.samples.stream(), samples.stream()).limit(SAMPLES).toList();
      return new Distance(last, Collections.min(last));
    }
  }

  private final Transport transport;
  private final Clock clock;
  private final Map<NodeId, Peer> peers = new ConcurrentHashMap<>();
  private final Map<NodeId, Distance> distances = new ConcurrentHashMap<>();

  public PeerWatch(Transport transport, Clock clock) {
    this.transport = transport;
    this.clock = clock;
  }

  /// A network thread answers this channel, on a lane without statements, so load does not delay
  /// it.
  public CompletableFuture<byte[]> ping(NodeId node) {
    long sent = clock.monotonicNanos();
    peers.put(node, of(node).pinged(sent));
    CompletableFuture<byte[]> answer =
        transport.call(node, Transport.Channel.WALL_CLOCK, new byte[0], TIMEOUT);
    var _ = answer.thenRun(() -> answered(node, clock.monotonicNanos() - sent));
    return answer;
  }

  private void answered(NodeId node, long took) {
    peers.put(node, of(node).answered(took));
    distances.merge(node, Distance.of(took), Distance::with);
  }

  private Peer of(NodeId node) {
    return peers.getOrDefault(node, Peer.UNKNOWN);
  }

  /// Whether an answer is overdue. Sends nothing.
  public boolean seemsSilent(NodeId node) {
    Peer peer = of(node);
    return peer.overdue(peer.silentSince, clock.monotonicNanos()) >= 0;
  }

  /// Like [#seemsSilent], but also pings the node if a ping is due.
  public boolean isSilent(NodeId node) {
    long last = of(node).lastPing;
    if (last == NEVER || clock.monotonicNanos() - last >= STEP.toNanos()) {
      var _ = ping(node);
    }
    return seemsSilent(node);
  }

  /// Returns whether the node has been silent for a second and has missed a recent ping. An old
  /// ping does not count: the node may be back, or this process may have been paused.
  public boolean isLost(NodeId node) {
    if (!seemsSilent(node) || !isSilent(node)) {
      return false;
    }
    Peer peer = of(node);
    long now = clock.monotonicNanos();
    return peer.silentSince != NEVER
        && now - peer.silentSince >= LOST_NANOS
        && (missedLately(peer, peer.lastPing, now) || missedLately(peer, peer.earlierPing, now));
  }

  private static boolean missedLately(Peer peer, long sent, long now) {
    long overdue = peer.overdue(sent, now);
    return overdue >= 0 && overdue <= RECENT_NANOS;
  }

  /// Negative while unknown.
  public long roundTripNanos(NodeId node) {
    return of(node).roundTrip;
  }

  /// Returns the shortest of the last few round trips. It is negative until there are that many,
  /// since the first ones include the start of a connection or of a process.
  public long distanceNanos(NodeId node) {
    Distance distance = distances.get(node);
    return distance == null || distance.samples.size() < SAMPLES ? -1 : distance.nanos;
  }

  public long farthestNanos() {
    long farthest = -1;
    for (NodeId node : distances.keySet()) {
      farthest = Math.max(farthest, distanceNanos(node));
    }
    return farthest;
  }
}
