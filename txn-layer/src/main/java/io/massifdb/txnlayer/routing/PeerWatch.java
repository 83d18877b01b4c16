package io.massifdb.txnlayer.routing;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Transport;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Times the pings to other nodes. A node that is cut off refuses nothing, so only silence tells of
 * it. The watch has no timer: it pings when somebody who is kept waiting asks. What it says is a
 * hint, on which nothing depends but speed. Thread-safe.
 */
public final class PeerWatch {
  /** How often a caller who waits should ask; also the least time between two pings. */
  public static final Duration STEP = Duration.ofMillis(200);

  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final long GRACE_NANOS = Duration.ofMillis(150).toNanos();
  private static final long LOST_NANOS = Duration.ofSeconds(1).toNanos();
  private static final long RECENT_NANOS = Duration.ofMillis(600).toNanos();
  private static final long NEVER = Long.MIN_VALUE;
  private static final int SMOOTHING = 4;

  /**
   * @param silentSince when the first ping since the last answer was sent
   * @param earlierPing when the ping before the last was sent
   * @param roundTrip a moving average; -1 before the first answer
   */
  private record Peer(long silentSince, long lastPing, long earlierPing, long roundTrip) {
    static final Peer UNKNOWN = new Peer(NEVER, NEVER, NEVER, -1);

    Peer pinged(long now) {
      return new Peer(silentSince == NEVER ? now : silentSince, now, lastPing, roundTrip);
    }

    /** A shorter time counts at once: a longer one is more often a pause than a distance. */
    Peer answered(long took) {
      long average =
          roundTrip < 0 || took < roundTrip ? took : roundTrip + (took - roundTrip) / SMOOTHING;
      return new Peer(NEVER, lastPing, earlierPing, average);
    }

    /** By how much the answer to a ping is late; negative while it is not. */
    long overdue(long sent, long now) {
      return sent == NEVER ? -1 : now - sent - GRACE_NANOS - 2 * Math.max(0, roundTrip);
    }
  }

  private final Transport transport;
  private final Clock clock;
  private final Map<NodeId, Peer> peers = new ConcurrentHashMap<>();

  public PeerWatch(Transport transport, Clock clock) {
    this.transport = transport;
    this.clock = clock;
  }

  /** A network thread answers this channel, on a lane that carries no statements. */
  public CompletableFuture<byte[]> ping(NodeId node) {
    long sent = clock.monotonicNanos();
    peers.put(node, of(node).pinged(sent));
    CompletableFuture<byte[]> answer =
        transport.call(node, Transport.Channel.WALL_CLOCK, new byte[0], TIMEOUT);
    var _ = answer.thenRun(() -> peers.put(node, of(node).answered(clock.monotonicNanos() - sent)));
    return answer;
  }

  private Peer of(NodeId node) {
    return peers.getOrDefault(node, Peer.UNKNOWN);
  }

  /** Whether an answer is overdue. Sends nothing. */
  public boolean seemsSilent(NodeId node) {
    Peer peer = of(node);
    return peer.overdue(peer.silentSince, clock.monotonicNanos()) >= 0;
  }

  /** The same, and pings the node if that is due. */
  public boolean isSilent(NodeId node) {
    long last = of(node).lastPing;
    if (last == NEVER || clock.monotonicNanos() - last >= STEP.toNanos()) {
      var _ = ping(node);
    }
    return seemsSilent(node);
  }

  /**
   * Whether the node has been silent for a second, up to a recent ping. An old one does not count:
   * the node may be back, or this process may have been paused.
   */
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

  /** Negative while unknown. */
  public long roundTripNanos(NodeId node) {
    return of(node).roundTrip;
  }
}
