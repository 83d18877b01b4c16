package io.massifdb.txnlayer.oracle;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Evictions;
import io.massifdb.kvapi.Evictions.Eviction;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.port.KvSender;
import io.massifdb.kvapi.port.LeaseView;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.txnlayer.leader.DrawPool;
import io.massifdb.txnlayer.leader.DrawRequest;
import io.massifdb.txnlayer.leader.LeaderReply;
import io.massifdb.txnlayer.leader.MessageCodec;
import io.massifdb.txnlayer.oracle.TimestampOracle.Allocation;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the oracle while [LeaseView] says that this node holds the system range's lease. The end of
/// the window is stored at [Keys#ORACLE_WINDOW] and advanced by compare-and-set through Raft,
/// usually in the background before the window runs out.
///
/// Each allocation follows this order (R2): the window is durable in the current term, the
/// timestamps are taken, the lease is checked again, and then the answer is sent.
///
/// The evictions of gateways are stored with the window, and every answer names those of the window
/// that its timestamps come from (R13).
///
/// Thread-safe: `lock` guards the core, and the thread that advances the window holds `windowLock`.
public final class OracleServer {
  public static final long WINDOW_MILLIS = 3_000;

  /// The largest accepted clock jump. A cluster may be down for months, but a clock set to 2093
  /// must not be followed.
  public static final long JUMP_MILLIS_MAX = Duration.ofDays(366).toMillis();

  /// A larger batch can only come from a broken client.
  static final int COUNT_MAX = 100_000;

  /// A longer lease can only come from a broken client. Its eviction would stay in force for as
  /// long.
  private static final long LEASE_MILLIS_MAX = Duration.ofHours(1).toMillis();

  private static final Duration WINDOW_BUDGET = Duration.ofSeconds(5);

  private static final Logger LOG = LoggerFactory.getLogger(OracleServer.class);

  private final LeaseView lease;
  private final KvSender sender;
  private final Clock clock;
  private final VoterClocks voters;
  private final Scheduler scheduler;
  private final TimestampOracle core;
  private final ReentrantLock lock = new ReentrantLock();
  private final ReentrantLock windowLock = new ReentrantLock();
  private final LongAdder issuedHere = new LongAdder();
  private final Map<NodeId, LongAdder> issuedElsewhere = new ConcurrentHashMap<>();
  private final LongAdder calls = new LongAdder();
  private final GatewaySilence silence;
  private final LongAdder evicted = new LongAdder();

  /// What this node last stored.
  private OracleWindow window = OracleWindow.NONE;

  private boolean extending;
  private boolean jumpTold;

  public OracleServer(
      LeaseView lease,
      KvSender sender,
      Clock clock,
      VoterClocks voters,
      Scheduler scheduler,
      EvictionTiming timing,
      long windowMillis,
      long jumpMillisMax) {
    this.lease = lease;
    this.sender = sender;
    this.clock = clock;
    this.voters = voters;
    this.scheduler = scheduler;
    this.silence = new GatewaySilence(clock, timing);
    this.core = new TimestampOracle(windowMillis, jumpMillisMax);
  }

  public OracleServer(
      LeaseView lease,
      KvSender sender,
      Clock clock,
      VoterClocks voters,
      Scheduler scheduler,
      EvictionTiming timing) {
    this(lease, sender, clock, voters, scheduler, timing, WINDOW_MILLIS, JUMP_MILLIS_MAX);
  }

  /// Serves channel ORACLE; `leaderHint` guesses where the lease is. Requests for this node as a
  /// combiner go to `combiner`.
  public Transport.Handler handler(
      Supplier<@Nullable NodeId> leaderHint, PoolPlanner planner, DrawCombiner combiner) {
    return (from, payload, reply) -> {
      DrawRequest request;
      try {
        request = MessageCodec.drawRequest(payload);
      } catch (RuntimeException e) {
        reply.error("malformed timestamp request");
        return;
      }
      Duration pace = request.pace();
      if (pace != null) {
        var _ =
            combiner
                .draw(from, request.count(), pace)
                .thenAccept(drawn -> reply.ok(MessageCodec.encode(drawn)));
        return;
      }
      note(from, request);
      DrawPool pool = planner.called(from, request);
      CompletableFuture<LeaderReply> fast =
          request.evicts() == null ? tryAllocate(request.count()) : null;
      if (fast != null) {
        var _ =
            fast.thenAccept(allocated ->
                reply.ok(MessageCodec.encode(withAdvice(allocated, leaderHint, pool))));
        return;
      }
      scheduler.spawn(
          "oracle-draw",
          () -> {
            LeaderReply allocated = answer(from, request, Deadline.in(clock, WINDOW_BUDGET));
            reply.ok(MessageCodec.encode(withAdvice(allocated, leaderHint, pool)));
          });
    };
  }

  /// A combiner's call is no contact of any node with the oracle, since each node relies only on
  /// the answers to its own calls (R13).
  private void note(NodeId from, DrawRequest request) {
    calls.increment();
    if (!request.shares().isEmpty()) {
      request.shares().forEach(this::noteDemand);
      return;
    }
    silence.heard(from, request.round());
    if (!request.unused()) {
      noteDemand(from, request.count());
    }
  }

  private void noteDemand(NodeId node, int count) {
    issuedElsewhere.computeIfAbsent(node, _ -> new LongAdder()).add(count);
  }

  private static LeaderReply withAdvice(
      LeaderReply reply, Supplier<@Nullable NodeId> leaderHint, @Nullable DrawPool pool) {
    if (pool != null && reply instanceof LeaderReply.Allocated drawn) {
      return new LeaderReply.Allocated(drawn.first(), drawn.count(), drawn.evictions(), pool);
    }
    return reply.hinting(leaderHint);
  }

  /// Allocates `count` timestamps for this node. It blocks while a window is made durable.
  public LeaderReply allocate(int count, Deadline deadline) {
    issuedHere.add(count);
    return allocateBlocking(count, deadline);
  }

  /// Serves a request of this node, which is `self`.
  LeaderReply serve(NodeId self, DrawRequest request, Deadline deadline) {
    silence.heard(self, request.round());
    if (!request.unused()) {
      issuedHere.add(request.count());
    }
    return answer(self, request, deadline);
  }

  private LeaderReply answer(NodeId from, DrawRequest request, Deadline deadline) {
    LeaderReply reply = allocateBlocking(request.count(), deadline);
    DrawRequest.Lease unwanted = request.evicts();
    return unwanted != null
            && reply instanceof LeaderReply.Allocated
            && evict(from, unwanted, deadline)
        ? allocateBlocking(request.count(), deadline)
        : reply;
  }

  /// Ends the lease if its gateway is silent or asks for that itself, and returns whether it tried.
  ///
  /// Nothing is issued from the choice of the eviction's timestamp until a window is stored again.
  /// The write expects this node's own last window, so it fails if another leader has issued
  /// anything since. If its outcome is unknown, the next allocation stores a new window, which
  /// keeps the eviction or rules it out.
  private boolean evict(NodeId from, DrawRequest.Lease unwanted, Deadline deadline) {
    NodeId gateway = unwanted.gateway();
    windowLock.lock();
    try {
      OptionalLong term = lease.leaseTerm(RangeId.SYSTEM);
      OracleWindow before;
      Eviction eviction;
      lock.lock();
      try {
        before = window;
        eviction = new Eviction(gateway, core.bound(), unwanted.expiry());
        if (term.isEmpty()
            || !core.holds(term.getAsLong())
            || !eviction.at().isBefore(eviction.until())
            || eviction.until().millis() - eviction.at().millis() > LEASE_MILLIS_MAX
            || before.evictions().endLease(gateway, eviction.until())
            || !(gateway.equals(from) || silence.isSilent(gateway))) {
          return false;
        }
        core.suspend();
      } finally {
        lock.unlock();
      }
      OracleWindow after = new OracleWindow(before.end(), before.evictions().with(eviction));
      Request put = new Request.MetaPut(Keys.ORACLE_WINDOW, after.encode(), before.encode());
      if (sender.send(put, deadline.remaining()) instanceof Answer.Done) {
        report(from, gateway);
        var _ = adopt(term.getAsLong(), before.end(), after);
      }
      return true;
    } finally {
      windowLock.unlock();
    }
  }

  private void report(NodeId from, NodeId gateway) {
    if (gateway.equals(from)) {
      LOG.info("node {} has restarted, and its former catalog lease ends", gateway.value());
    } else {
      evicted.increment();
      LOG.warn(
          "node {} is evicted: it is silent, and node {} waits for it to lock or change a table",
          gateway.value(),
          from.value());
    }
  }

  /// Returns how many silent gateways this node has evicted since it started.
  public long evicted() {
    return evicted.sum();
  }

  /// Returns how many calls of other nodes the oracle here has received since the node started.
  public long calls() {
    return calls.sum();
  }

  /// Returns the counts by node. The oracle is best placed on the node that requests the most.
  public IssuedTimestamps issued() {
    Map<NodeId, Long> elsewhere = new HashMap<>();
    issuedElsewhere.forEach((node, count) -> elsewhere.put(node, count.sum()));
    return new IssuedTimestamps(issuedHere.sum(), elsewhere);
  }

  private LeaderReply allocateBlocking(int count, Deadline deadline) {
    while (true) {
      CompletableFuture<LeaderReply> reply = tryAllocate(count);
      if (reply != null) {
        return awaited(reply, deadline);
      }
      LeaderReply failure = moveWindow(deadline);
      if (failure != null) {
        return failure;
      }
      if (deadline.hasPassed()) {
        return new LeaderReply.Unavailable("the oracle's window could not be moved in time");
      }
    }
  }

  private LeaderReply awaited(CompletableFuture<LeaderReply> reply, Deadline deadline) {
    try {
      if (reply.isDone() || clock.await(reply, deadline.remaining())) {
        return reply.join();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return new LeaderReply.Unavailable("no quorum confirmed the oracle in time");
  }

  /// Accepts the wall clock up to this time after a jump, on an operator's confirmation.
  public void confirmClock(long untilMillis) {
    lock.lock();
    try {
      core.confirm(untilMillis);
    } finally {
      lock.unlock();
    }
  }

  /// Allocates without blocking. Returns null if the window must advance first.
  private @Nullable CompletableFuture<LeaderReply> tryAllocate(int count) {
    if (count < 1 || count > COUNT_MAX) {
      return CompletableFuture.completedFuture(
          new LeaderReply.Unavailable("a request for " + count + " timestamps"));
    }
    OptionalLong term = lease.leaseTerm(RangeId.SYSTEM);
    if (term.isEmpty()) {
      return CompletableFuture.completedFuture(new LeaderReply.NotLeader(null));
    }
    Allocation allocation;
    Evictions evictions;
    boolean extend;
    lock.lock();
    try {
      long millis = presentMillis();
      allocation = core.allocate(term.getAsLong(), count, millis);
      evictions = window.evictions();
      extend = !extending && core.wantsExtension(term.getAsLong(), millis);
      extending |= extend;
    } finally {
      lock.unlock();
    }
    if (extend) {
      scheduler.spawn("oracle-window", this::extend);
    }
    // The linearization point: the timestamps are valid only if this node still holds the same
    // lease.
    if (!lease.leaseTerm(RangeId.SYSTEM).equals(term)) {
      return CompletableFuture.completedFuture(new LeaderReply.NotLeader(null));
    }
    return switch (allocation) {
      case Allocation.Issued(Timestamp first, int issued) ->
          lease
              .confirmLeadership(RangeId.SYSTEM, term.getAsLong())
              .thenApply(leads ->
                  leads
                      ? new LeaderReply.Allocated(first, issued, evictions)
                      : new LeaderReply.NotLeader(null));
      case Allocation.WindowNeeded() -> null;
    };
  }

  /// Called with the lock held.
  private long presentMillis() {
    return core.presentMillis(voters.wallMillis(), clock.monotonicNanos());
  }

  private void extend() {
    try {
      moveWindow(Deadline.in(clock, WINDOW_BUDGET));
    } finally {
      lock.lock();
      try {
        extending = false;
      } finally {
        lock.unlock();
      }
    }
  }

  /// Advances the durable end of the window. Returns null if the allocation may be retried, or else
  /// the failure.
  private @Nullable LeaderReply moveWindow(Deadline deadline) {
    windowLock.lock();
    try {
      OptionalLong term = lease.leaseTerm(RangeId.SYSTEM);
      if (term.isEmpty()) {
        return new LeaderReply.NotLeader(null);
      }
      silence.leadsIn(term.getAsLong());
      if (!stillNeeded(term.getAsLong())) {
        return null; // another thread has advanced it
      }
      OptionalLong latestMillis = voters.compare();
      if (latestMillis.isEmpty()) {
        return new LeaderReply.Unavailable("too few voters reported their time to the oracle");
      }
      Answer read = sender.send(new Request.MetaGet(Keys.ORACLE_WINDOW), deadline.remaining());
      if (!(read instanceof Answer.Value value)) {
        return new LeaderReply.Unavailable("reading the oracle's window: " + read);
      }
      return extendFrom(term.getAsLong(), value.value(), latestMillis.getAsLong(), deadline);
    } finally {
      windowLock.unlock();
    }
  }

  private boolean stillNeeded(long term) {
    lock.lock();
    try {
      return !core.holds(term) || core.wantsExtension(term, presentMillis());
    } finally {
      lock.unlock();
    }
  }

  private @Nullable LeaderReply extendFrom(
      long term, byte @Nullable [] present, long latestMillis, Deadline deadline) {
    OracleWindow stored = OracleWindow.decode(present);
    Timestamp durable = stored.end();
    OracleWindow next;
    lock.lock();
    try {
      long millis = Math.min(presentMillis(), latestMillis);
      Timestamp end = core.windowEnd(durable, millis);
      if (end == null) {
        String message = core.jumpMessage(durable, millis);
        if (!jumpTold) {
          jumpTold = true;
          LOG.error("no timestamps: {}", message);
        }
        return new LeaderReply.Unavailable(message);
      }
      next = new OracleWindow(end, stored.evictions().unexpiredAt(core.bound()));
    } finally {
      lock.unlock();
    }
    Answer put =
        sender.send(
            new Request.MetaPut(Keys.ORACLE_WINDOW, next.encode(), present), deadline.remaining());
    if (!(put instanceof Answer.Done)) {
      // The write may have succeeded, or another leader was faster. The retry reads the stored
      // value.
      return put instanceof Answer.MetaConflict || put instanceof Answer.Unknown
          ? null
          : new LeaderReply.Unavailable("moving the oracle's window: " + put);
    }
    return adopt(term, durable, next) ? null : new LeaderReply.NotLeader(null);
  }

  /// Issues from a window that this node has stored, unless it has lost the term's lease.
  private boolean adopt(long term, Timestamp previousEnd, OracleWindow stored) {
    // This node held the lease of the same term before and after the write, so no other leader's
    // window can lie in between.
    if (!lease.leaseTerm(RangeId.SYSTEM).equals(OptionalLong.of(term))) {
      return false;
    }
    lock.lock();
    try {
      window = stored;
      core.grant(term, previousEnd, stored.end());
    } finally {
      lock.unlock();
    }
    return true;
  }
}
