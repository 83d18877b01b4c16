package io.massifdb.cluster.membership;

import io.massifdb.cluster.rpc.NettyTransport;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Transport.Channel;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/// Asks a node and waits for the answer; every failure is [ClusterReply.Refused].
final class ClusterCaller {
  private final NettyTransport transport;
  private final Clock clock;

  ClusterCaller(NettyTransport transport, Clock clock) {
    this.transport = transport;
    this.clock = clock;
  }

  ClusterReply call(String address, ClusterRequest request, Duration timeout)
      throws InterruptedException {
    byte[] question = ClusterMessageCodec.encode(request);
    return await(address, transport.call(address, Channel.CLUSTER, question, timeout), timeout);
  }

  ClusterReply call(NodeId member, ClusterRequest request, Duration timeout)
      throws InterruptedException {
    byte[] question = ClusterMessageCodec.encode(request);
    return await(
        member.toString(), transport.call(member, Channel.CLUSTER, question, timeout), timeout);
  }

  private ClusterReply await(String address, CompletableFuture<byte[]> answer, Duration timeout)
      throws InterruptedException {
    if (!clock.await(answer, timeout.plusSeconds(1))) {
      return new ClusterReply.Refused(address + " does not answer");
    }
    if (answer.isCompletedExceptionally()) {
      String reason = String.valueOf(answer.exceptionNow().getMessage());
      return new ClusterReply.Refused(reason.contains(address) ? reason : address + ": " + reason);
    }
    return ClusterMessageCodec.decodeReply(answer.resultNow());
  }
}
