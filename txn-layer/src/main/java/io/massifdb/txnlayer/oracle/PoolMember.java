package io.massifdb.txnlayer.oracle;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.txnlayer.leader.DrawPool;
import io.massifdb.txnlayer.leader.DrawRequest;
import io.massifdb.txnlayer.leader.LeaderReply;
import io.massifdb.txnlayer.leader.MessageCodec;
import io.massifdb.txnlayer.routing.PeerWatch;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Draws timestamps through the combiner of this node's [DrawPool] (ADR 0140). The members take
/// turns by the oracle's time, so that each does an equal part of the work. Thread-safe.
public final class PoolMember {
  private static final long TURN_MILLIS = 100;

  /// A node with a longer round trip lies in another region, whatever its locality says.
  static final long NEAR_NANOS = Duration.ofMillis(5).toNanos();

  /// How much later than expected a combiner may answer.
  private static final Duration GRACE = Duration.ofMillis(50);

  /// A call that took longer was a search for the oracle, which says nothing of its distance.
  private static final long ORACLE_NANOS_MAX = Duration.ofMillis(150).toNanos();

  private static final long AVOIDED_NANOS = Duration.ofSeconds(3).toNanos();

  /// A busy member sends at most this many requests for each call of its combiner.
  private static final int REQUESTS_PER_PACE = 4;

  private final Transport transport;
  private final Clock clock;
  private final PeerWatch peers;
  private final DrawCombiner ownCombiner;
  private final PacedDraws requests;
  private final Map<NodeId, Long> failedNanos = new ConcurrentHashMap<>();
  private volatile @Nullable DrawPool pool;

  /// How long this node's last own call to the oracle took.
  private volatile long oracleNanos;

  /// The oracle's time minus this node's monotonic time.
  private volatile long offsetMillis;

  /// @param peers must be pinged regularly by someone else
  public PoolMember(Transport transport, Clock clock, PeerWatch peers, DrawCombiner ownCombiner) {
    this.transport = transport;
    this.clock = clock;
    this.peers = peers;
    this.ownCombiner = ownCombiner;
    this.requests = new PacedDraws(clock, (count, _) -> callCombiner(count));
  }

  /// Takes the pool, or the end of it, from the answer to this node's own call.
  void follow(LeaderReply.Allocated answer, long sentNanos) {
    pool = answer.pool();
    if (answer.pool() != null) {
      oracleNanos = Math.min(clock.monotonicNanos() - sentNanos, ORACLE_NANOS_MAX);
      noteTime(answer.first());
    }
  }

  private void noteTime(Timestamp drawn) {
    offsetMillis = drawn.millis() - clock.monotonicNanos() / 1_000_000;
  }

  /// Returns null if the node is in no pool, or its combiner has no timestamp in time.
  LeaderReply.@Nullable Allocated draw(Deadline deadline) throws InterruptedException {
    DrawPool own = pool;
    if (own == null) {
      return null;
    }
    Duration pause = own.pace().dividedBy(REQUESTS_PER_PACE);
    CompletableFuture<LeaderReply> reply = requests.draw(transport.self(), 1, pause);
    if (clock.await(reply, deadline.remainingUpTo(patience(own).plus(pause)))
        && reply.join() instanceof LeaderReply.Allocated drawn) {
      noteTime(drawn.first());
      return drawn;
    }
    return null;
  }

  private Duration patience(DrawPool own) {
    return own.pace().plusNanos(2 * oracleNanos).plus(GRACE);
  }

  private CompletableFuture<LeaderReply> callCombiner(int count) {
    DrawPool own = pool;
    if (own == null) {
      return CompletableFuture.completedFuture(new LeaderReply.Unavailable("the pool has ended"));
    }
    NodeId combiner = combinerOf(own.members());
    if (combiner.equals(transport.self())) {
      return ownCombiner.draw(combiner, count, own.pace());
    }
    byte[] request = MessageCodec.encode(DrawRequest.toCombiner(count, own.pace()));
    return transport
        .call(combiner, Transport.Channel.ORACLE, request, patience(own))
        .handle(PacedDraws::reply)
        .thenApply(reply -> {
          if (!(reply instanceof LeaderReply.Allocated)) {
            failedNanos.put(combiner, clock.monotonicNanos());
          }
          return reply;
        });
  }

  /// The turn of a member that is distant or has failed goes to the next one.
  private NodeId combinerOf(List<NodeId> members) {
    long turn = (clock.monotonicNanos() / 1_000_000 + offsetMillis) / TURN_MILLIS;
    for (int i = 0; i < members.size(); i++) {
      NodeId member = members.get(Math.floorMod(turn + i, members.size()));
      if (member.equals(transport.self()) || isUsable(member)) {
        return member;
      }
    }
    return transport.self();
  }

  private boolean isUsable(NodeId member) {
    long roundTrip = peers.roundTripNanos(member);
    Long failed = failedNanos.get(member);
    return roundTrip >= 0
        && roundTrip <= NEAR_NANOS
        && !peers.seemsSilent(member)
        && (failed == null || clock.monotonicNanos() - failed >= AVOIDED_NANOS);
  }
}
