package io.massifdb.txnlayer.oracle;

import io.massifdb.kvapi.Evictions;
import io.massifdb.kvapi.Evictions.Eviction;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.port.TimestampSource;
import io.massifdb.kvapi.port.TimestampUnavailableException;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.kvapi.task.PeriodicTask;
import io.massifdb.kvapi.trace.Span;
import io.massifdb.txnlayer.leader.DrawRequest;
import io.massifdb.txnlayer.leader.LeaderCalls;
import io.massifdb.txnlayer.leader.LeaderReply;
import io.massifdb.txnlayer.leader.MessageCodec;
import io.massifdb.txnlayer.routing.PeerWatch;
import io.massifdb.txnlayer.routing.RangeCache;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Allocates timestamps for all callers on this node. Thread-safe.
///
/// Concurrent callers share a request. A batch is closed when its request is sent, so a timestamp
/// goes only to a caller that was already waiting then (F13). Each caller gets a distinct timestamp
/// (F14), and unused ones are discarded. On the oracle's own node an allocation is a plain method
/// call. While the oracle is busy, patient callers also share calls with other nodes
/// ([PoolMember]).
///
/// The node learns the evictions that an answer names before any caller gets its timestamps (R13).
public final class OracleClient implements TimestampSource, EvictionService, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(OracleClient.class);
  private static final int REQUESTS_IN_FLIGHT_MAX = 2;

  /// Far from the oracle, a caller would wait up to a round trip for one of two requests to return.
  private static final int DISTANT_REQUESTS_IN_FLIGHT_MAX = 64;

  private static final int BATCH_MAX = 10_000;

  private final Transport transport;
  private final Clock clock;
  private final Scheduler scheduler;
  private final RangeCache cache;
  private final OracleServer local;
  private final LeaderCalls leader;
  private final OracleContact contact;
  private final PeerWatch peers;
  private final PoolMember member;
  private final PeriodicTask calls;
  private final ReentrantLock lock = new ReentrantLock();
  private List<CompletableFuture<Timestamp>> waiting = new ArrayList<>();
  private int inFlight;

  public OracleClient(
      Transport transport,
      Clock clock,
      Scheduler scheduler,
      RangeCache cache,
      OracleServer local,
      EvictionTiming timing,
      PeerWatch peers,
      PoolMember member) {
    this.peers = peers;
    this.member = member;
    this.transport = transport;
    this.clock = clock;
    this.scheduler = scheduler;
    this.cache = cache;
    this.local = local;
    this.leader =
        new LeaderCalls(
            transport,
            Transport.Channel.ORACLE,
            clock,
            cache,
            (request, deadline) ->
                local.serve(transport.self(), MessageCodec.drawRequest(request), deadline));
    this.contact = new OracleContact(transport.self(), clock, timing);
    this.calls =
        new PeriodicTask(
            "oracle-contact",
            clock,
            timing::callInterval,
            () -> callIfDue(Deadline.in(clock, timing.trust())),
            e -> LOG.debug("the oracle was not called", e));
  }

  /// Stays in contact with the oracle while nothing else calls it. The calls have their own thread,
  /// so that a node whose processors are all busy does not fall silent.
  public void start() {
    calls.startOnOwnThread(scheduler);
  }

  @Override
  public void close() {
    calls.close();
  }

  private void callIfDue(Deadline deadline) throws InterruptedException {
    if (contact.isCallDue()) {
      var _ = call(new DrawRequest(1, contact.round(), true, null), deadline);
    }
  }

  /// Draws consecutive timestamps that no caller waits for, and returns the first, or null if the
  /// oracle did not answer.
  @Nullable Timestamp reserve(int count, Deadline deadline) throws InterruptedException {
    return call(new DrawRequest(count, contact.round(), true, null), deadline)
                instanceof LeaderReply.Allocated block
            && block.count() >= count
        ? block.first()
        : null;
  }

  /// Sets who is told of this node's eviction, perhaps more than once. It must not block.
  public void whenEvicted(Consumer<Eviction> listener) {
    contact.whenEvicted(listener);
  }

  @Override
  public Evictions evictions() {
    return contact.known();
  }

  @Override
  public boolean isInContact() {
    return contact.isTrusted();
  }

  @Override
  public boolean evict(NodeId gateway, Timestamp expiry, Duration budget) {
    DrawRequest request =
        new DrawRequest(1, contact.round(), true, new DrawRequest.Lease(gateway, expiry));
    try {
      return call(request, Deadline.in(clock, budget)) instanceof LeaderReply.Allocated now
          && (!now.first().isBefore(expiry) || evictions().endLease(gateway, expiry));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private LeaderReply call(DrawRequest request, Deadline deadline) throws InterruptedException {
    long sentNanos = clock.monotonicNanos();
    LeaderReply reply = leader.call(MessageCodec.encode(request), deadline);
    if (reply instanceof LeaderReply.Allocated allocated) {
      contact.learn(allocated.evictions());
      contact.answered(request.round());
      member.follow(allocated, sentNanos);
    }
    return reply;
  }

  @Override
  public Timestamp allocate(Duration budget) {
    try (Span _ = Span.child("oracle timestamp")) {
      return allocateBy(Deadline.in(clock, budget));
    }
  }

  @Override
  public Timestamp allocatePatiently(Duration budget) {
    try (Span _ = Span.child("oracle timestamp")) {
      Deadline deadline = Deadline.in(clock, budget);
      // A node that has lost contact must call by itself, which also tells it its present pool.
      LeaderReply.Allocated shared =
          isOracleHere() || !contact.isTrusted() ? null : member.draw(deadline);
      if (shared == null) {
        return allocateBy(deadline);
      }
      contact.learn(shared.evictions());
      return shared.first();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new TimestampUnavailableException("interrupted while waiting for the oracle");
    }
  }

  private boolean isOracleHere() {
    return transport.self().equals(cache.system().leaseholder());
  }

  private Timestamp allocateBy(Deadline deadline) {
    if (isOracleHere() && local.allocate(1, deadline) instanceof LeaderReply.Allocated here) {
      contact.learn(here.evictions());
      return here.first();
    }
    String trouble = "the timestamp oracle did not answer in time";
    while (true) {
      CompletableFuture<Timestamp> mine = new CompletableFuture<>();
      List<CompletableFuture<Timestamp>> batch = join(mine);
      if (batch != null) {
        send(batch, deadline);
      }
      try {
        if (!clock.await(mine, deadline.remaining())) {
          throw new TimestampUnavailableException(trouble);
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new TimestampUnavailableException("interrupted while waiting for the oracle");
      }
      if (!mine.isCompletedExceptionally()) {
        return mine.join();
      }
      trouble = String.valueOf(mine.exceptionNow().getMessage());
      if (deadline.hasPassed() || Thread.currentThread().isInterrupted()) {
        throw new TimestampUnavailableException(trouble);
      }
    }
  }

  /// Adds a waiter. Returns the batch to send if another request may be sent now, or else null.
  private @Nullable List<CompletableFuture<Timestamp>> join(CompletableFuture<Timestamp> mine) {
    lock.lock();
    try {
      waiting.add(mine);
      if (inFlight >= requestsInFlightMax()) {
        return null;
      }
      inFlight++;
      return takeBatch();
    } finally {
      lock.unlock();
    }
  }

  private int requestsInFlightMax() {
    NodeId oracle = cache.system().leaseholder();
    return oracle != null && peers.roundTripNanos(oracle) > PoolMember.NEAR_NANOS
        ? DISTANT_REQUESTS_IN_FLIGHT_MAX
        : REQUESTS_IN_FLIGHT_MAX;
  }

  private List<CompletableFuture<Timestamp>> takeBatch() {
    if (waiting.size() <= BATCH_MAX) {
      List<CompletableFuture<Timestamp>> batch = waiting;
      waiting = new ArrayList<>();
      return batch;
    }
    List<CompletableFuture<Timestamp>> batch = new ArrayList<>(waiting.subList(0, BATCH_MAX));
    waiting = new ArrayList<>(waiting.subList(BATCH_MAX, waiting.size()));
    return batch;
  }

  /// Sends one request for a closed batch. Another thread then sends for the callers that arrived
  /// meanwhile.
  private void send(List<CompletableFuture<Timestamp>> batch, Deadline deadline) {
    try {
      LeaderReply reply =
          call(new DrawRequest(batch.size(), contact.round(), false, null), deadline);
      if (reply instanceof LeaderReply.Allocated(Timestamp first, int count, var _, var _)
          && count >= batch.size()) {
        for (int i = 0; i < batch.size(); i++) {
          batch.get(i).complete(new Timestamp(first.value() + i));
        }
      } else {
        fail(batch, reply);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      fail(batch, new LeaderReply.Unavailable("the sender of the batch was interrupted"));
    } catch (RuntimeException | Error e) {
      batch.forEach(waiter -> waiter.completeExceptionally(e));
      throw e;
    } finally {
      sendNextBatch();
    }
  }

  private static void fail(List<CompletableFuture<Timestamp>> batch, LeaderReply reply) {
    String message =
        reply instanceof LeaderReply.Unavailable(String why)
            ? why
            : "no node holds the lease of the timestamp oracle";
    batch.forEach(
        waiter -> waiter.completeExceptionally(new TimestampUnavailableException(message)));
  }

  private void sendNextBatch() {
    List<CompletableFuture<Timestamp>> next;
    lock.lock();
    try {
      if (waiting.isEmpty()) {
        inFlight--;
        return;
      }
      next = takeBatch();
    } finally {
      lock.unlock();
    }
    // The callers of the next batch may have longer budgets than the sender had.
    scheduler.spawnShort(
        "oracle-batch", () -> send(next, Deadline.in(clock, Duration.ofSeconds(2))));
  }
}
