package io.massifdb.cluster.health;

import io.massifdb.cluster.membership.NodeStanding;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.txnlayer.routing.PeerWatch;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/// Pings the other members and logs when one is lost or returns. Confined to one thread.
final class Peers {
  private static final int MISSES_MAX = 3;

  /// A peer that has never answered may still be starting.
  private static final int FIRST_MISSES_MAX = 60;

  private static final class Peer {
    final TroubleLog episode;
    CompletableFuture<byte[]> ping;
    int missesLeft = FIRST_MISSES_MAX;
    String cause = "";

    Peer(NodeId id, CompletableFuture<byte[]> ping) {
      this.episode = new TroubleLog("peer " + id + " is back", Duration.ZERO);
      this.ping = ping;
    }
  }

  private final NodeId self;
  private final PeerWatch watch;
  private final Map<NodeId, Peer> peers = new TreeMap<>();

  Peers(NodeId self, PeerWatch watch) {
    this.self = self;
    this.watch = watch;
  }

  /// Takes the answers to the last pings, sends the next ones and returns the nodes that are down.
  SortedSet<NodeId> check(
      List<NodeDescriptor> members, Map<NodeId, NodeStanding> standings, long now) {
    SortedSet<NodeId> down = new TreeSet<>();
    for (NodeDescriptor member : members) {
      NodeId id = member.id();
      NodeStanding standing = standings.get(id);
      if (standing == NodeStanding.RETIRED) {
        down.add(id);
      } else if (!id.equals(self)) {
        Peer peer = peers.computeIfAbsent(id, _ -> new Peer(id, watch.ping(id)));
        collect(id, peer);
        boolean lost = peer.missesLeft == 0;
        if (lost) {
          down.add(id);
        }
        if (standing != NodeStanding.DECOMMISSIONING) {
          peer.episode.update(lost ? "lost peer " + id + ": " + peer.cause : null, now);
        }
      }
    }
    return down;
  }

  private void collect(NodeId id, Peer peer) {
    if (!peer.ping.isDone()) {
      return;
    }
    if (peer.ping.isCompletedExceptionally()) {
      peer.missesLeft = Math.max(0, peer.missesLeft - 1);
      peer.cause = String.valueOf(peer.ping.exceptionNow().getMessage());
    } else {
      peer.missesLeft = MISSES_MAX;
    }
    peer.ping = watch.ping(id);
  }
}
