package io.massifdb.txnlayer.leader;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.ReplicaDescriptor;
import io.massifdb.kvapi.codec.MalformedMessageException;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.txnlayer.routing.PeerWatch;
import io.massifdb.txnlayer.routing.RangeCache;
import io.massifdb.txnlayer.routing.RangeLocation;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/// Calls a service on the leaseholder of the system range. It follows the cached hint, or else
/// tries the replicas one after another. A call to this node goes through `local` without the
/// network. Thread-safe.
public final class LeaderCalls {
  private static final Duration CALL_MAX = Duration.ofMillis(800);
  private static final Backoff RETRY =
      Backoff.constant("system-leaseholder", Duration.ofMillis(20));

  private final Transport transport;
  private final Transport.Channel channel;
  private final Clock clock;
  private final RangeCache cache;
  private final Local local;
  private final PeerWatch peers;

  /// Where the last search for the leaseholder ended. Each call counts on by itself: three calls
  /// that advanced one counter would all return to the same one of three voters.
  private volatile int lastTurn;

  /// This node's instance of the service. It answers NotLeader if the lease is elsewhere.
  public interface Local {
    LeaderReply serve(byte[] request, Deadline deadline);
  }

  public LeaderCalls(
      Transport transport, Transport.Channel channel, Clock clock, RangeCache cache, Local local) {
    this.transport = transport;
    this.channel = channel;
    this.clock = clock;
    this.cache = cache;
    this.local = local;
    this.peers = new PeerWatch(transport, clock);
  }

  /// Blocks until the leaseholder replies. Returns NotLeader or Unavailable only after the
  /// deadline.
  public LeaderReply call(byte[] request, Deadline deadline) throws InterruptedException {
    LeaderReply reply = new LeaderReply.Unavailable("no replica of the system range answered");
    int turn = lastTurn;
    while (!deadline.hasPassed()) {
      RangeLocation system = cache.system();
      NodeId node = target(system, turn);
      reply = ask(node, request, deadline);
      switch (reply) {
        case LeaderReply.Allocated _, LeaderReply.Victims _, LeaderReply.OldestNeeded _ -> {
          if (!node.equals(system.leaseholder())) {
            cache.noteLeaseholder(system.descriptor(), node);
          }
          return reply;
        }
        case LeaderReply.NotLeader(NodeId hint) -> {
          if (hint != null && !hint.equals(node)) {
            cache.noteLeaseholder(system.descriptor(), hint);
          } else {
            turn++;
            forget(node);
            RETRY.pause(deadline, 1);
          }
        }
        case LeaderReply.Unavailable _ -> {
          turn++;
          forget(node);
          RETRY.pause(deadline, 1);
        }
      }
      lastTurn = turn;
    }
    return reply;
  }

  /// Drops the hint, unless another call has found a better one meanwhile.
  private void forget(NodeId failed) {
    RangeLocation system = cache.system();
    if (failed.equals(system.leaseholder())) {
      cache.noteLeaseholder(system.descriptor(), null);
    }
  }

  private NodeId target(RangeLocation system, int turn) {
    NodeId hint = system.leaseholder();
    if (hint != null) {
      return hint;
    }
    List<NodeId> voters = voters(system.descriptor());
    return voters.isEmpty() ? transport.self() : voters.get(Math.floorMod(turn, voters.size()));
  }

  private static List<NodeId> voters(RangeDescriptor system) {
    return system.replicas().stream()
        .filter(replica -> !replica.learner())
        .map(ReplicaDescriptor::node)
        .toList();
  }

  private LeaderReply ask(NodeId node, byte[] request, Deadline deadline)
      throws InterruptedException {
    if (node.equals(transport.self())) {
      return local.serve(request, deadline);
    }
    Duration timeout = deadline.remainingUpTo(CALL_MAX);
    CompletableFuture<byte[]> future = transport.call(node, channel, request, timeout);
    if (!awaitUnlessSilent(node, future, Deadline.in(clock, timeout))) {
      return new LeaderReply.Unavailable(node + " did not answer");
    }
    byte @Nullable [] bytes;
    try {
      bytes = future.join();
    } catch (CompletionException e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      return new LeaderReply.Unavailable(node + ": " + cause.getMessage());
    }
    try {
      return MessageCodec.leaderReply(bytes);
    } catch (MalformedMessageException e) {
      return new LeaderReply.Unavailable(node + ": " + e.getMessage());
    }
  }

  /// Gives up early on an unresponsive node, because every transaction waits for these calls and a
  /// retry elsewhere is cheap.
  private boolean awaitUnlessSilent(NodeId node, CompletableFuture<byte[]> answer, Deadline until)
      throws InterruptedException {
    while (!clock.await(answer, until.remainingUpTo(PeerWatch.STEP))) {
      if (until.hasPassed() || peers.isSilent(node)) {
        return false;
      }
    }
    return true;
  }
}
