package io.massifdb.txnlayer.oracle;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.txnlayer.leader.DrawRequest;
import io.massifdb.txnlayer.leader.LeaderReply;
import io.massifdb.txnlayer.leader.MessageCodec;
import io.massifdb.txnlayer.routing.RangeCache;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// Calls the oracle for the members of a pool (ADR 0140). It serves any node that asks, so nodes
/// need not agree on whose turn it is. It does not retry: after a failure each member finds the
/// oracle by itself. Thread-safe, and never blocks.
public final class DrawCombiner {
  private static final Duration CALL_MAX = Duration.ofMillis(800);

  private final Transport transport;
  private final RangeCache cache;
  private final PacedDraws draws;

  public DrawCombiner(Transport transport, Clock clock, RangeCache cache) {
    this.transport = transport;
    this.cache = cache;
    this.draws = new PacedDraws(clock, this::callOracle);
  }

  CompletableFuture<LeaderReply> draw(NodeId member, int count, Duration pace) {
    if (count < 1 || count > OracleServer.COUNT_MAX || pace.compareTo(PoolPlanner.PACE_MAX) > 0) {
      return CompletableFuture.completedFuture(
          new LeaderReply.Unavailable("a request for " + count + " timestamps at pace " + pace));
    }
    return draws.draw(member, count, pace);
  }

  private CompletableFuture<LeaderReply> callOracle(int count, Map<NodeId, Integer> shares) {
    NodeId oracle = cache.system().leaseholder();
    if (oracle == null || oracle.equals(transport.self())) {
      return CompletableFuture.completedFuture(new LeaderReply.NotLeader(null));
    }
    byte[] request = MessageCodec.encode(DrawRequest.ofCombiner(count, shares));
    return transport
        .call(oracle, Transport.Channel.ORACLE, request, CALL_MAX)
        .handle(PacedDraws::reply);
  }
}
