package io.massifdb.txnlayer.oracle;

import io.massifdb.kvapi.Evictions;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.codec.MalformedMessageException;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.txnlayer.leader.LeaderReply;
import io.massifdb.txnlayer.leader.MessageCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Lets waiters share requests for timestamps, with a pause between two requests. It never waits
/// for an answer before it sends again, so a distant oracle costs a waiter only one round trip.
///
/// A batch is closed before its request is sent (F13), and each waiter gets its own part of the
/// timestamps (F14) with all the evictions (R13). Thread-safe, and never blocks.
final class PacedDraws {
  private final Clock clock;
  private final Sender sender;
  private final ReentrantLock lock = new ReentrantLock();
  private List<Waiter> waiting = new ArrayList<>();
  private long sentNanos;

  interface Sender {
    /// Requests `count` timestamps, which is the sum of the shares. The future must not fail.
    CompletableFuture<LeaderReply> send(int count, Map<NodeId, Integer> shares);
  }

  private record Waiter(NodeId node, int count, CompletableFuture<LeaderReply> answer) {}

  PacedDraws(Clock clock, Sender sender) {
    this.clock = clock;
    this.sender = sender;
    this.sentNanos = clock.monotonicNanos() - PoolPlanner.PACE_MAX.toNanos();
  }

  /// @param node the node that needs the timestamps
  CompletableFuture<LeaderReply> draw(NodeId node, int count, Duration pace) {
    Waiter waiter = new Waiter(node, count, new CompletableFuture<>());
    boolean isFirst;
    long pauseNanos;
    lock.lock();
    try {
      isFirst = waiting.isEmpty();
      waiting.add(waiter);
      pauseNanos = sentNanos + pace.toNanos() - clock.monotonicNanos();
    } finally {
      lock.unlock();
    }
    if (isFirst && pauseNanos > 0) {
      var _ = clock.schedule(Duration.ofNanos(pauseNanos), this::send);
    } else if (isFirst) {
      send();
    }
    return waiter.answer();
  }

  private void send() {
    List<Waiter> batch;
    lock.lock();
    try {
      batch = waiting;
      waiting = new ArrayList<>();
      sentNanos = clock.monotonicNanos();
    } finally {
      lock.unlock();
    }
    Map<NodeId, Integer> shares = new TreeMap<>();
    batch.forEach(it -> shares.merge(it.node(), it.count(), Integer::sum));
    int count = batch.stream().mapToInt(Waiter::count).sum();
    var _ = sender.send(count, shares).thenAccept(reply -> distribute(batch, count, reply));
  }

  private static void distribute(List<Waiter> batch, int needed, LeaderReply reply) {
    if (!(reply instanceof LeaderReply.Allocated all) || all.count() < needed) {
      LeaderReply failure = new LeaderReply.Unavailable("a shared call got no timestamps");
      batch.forEach(it -> it.answer().complete(failure));
      return;
    }
    Evictions evictions = all.evictions();
    int given = 0;
    for (Waiter waiter : batch) {
      Timestamp first = new Timestamp(all.first().value() + given);
      waiter.answer().complete(new LeaderReply.Allocated(first, waiter.count(), evictions));
      given = Math.addExact(given, waiter.count());
    }
  }

  /// Turns the outcome of a call into a reply, for `CompletableFuture.handle`.
  static LeaderReply reply(byte @Nullable [] answer, @Nullable Throwable failure) {
    try {
      return answer == null
          ? new LeaderReply.Unavailable(String.valueOf(failure))
          : MessageCodec.leaderReply(answer);
    } catch (MalformedMessageException e) {
      return new LeaderReply.Unavailable(e.toString());
    }
  }
}
