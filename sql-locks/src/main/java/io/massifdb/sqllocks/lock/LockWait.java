package io.massifdb.sqllocks.lock;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.port.WaitsForSink;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// One wait of an owner, as reported to the deadlock detector and the lock views.
///
/// The detector breaks a cycle at its largest id. A wait that is cheap to end therefore routes its
/// edges through an extra vertex above all timestamps, so that it is chosen before any transaction.
final class LockWait implements AutoCloseable {
  private static final long GIVES_WAY = 1L << 62;
  private static final Duration FIRST_ROUND = Duration.ofMillis(20);
  private static final Duration LONGEST_ROUND = Duration.ofMillis(200);

  private final LockServices services;
  private final OwnerLocks holder;
  private final LockRequest request;
  private final @Nullable LocalClaim localClaim;
  private final long sinceMillis;
  private final long sinceNanos;
  private final Work.Scope shown;
  private volatile @Nullable TransactionId identity;
  private volatile List<Integer> olderUsers = List.of();
  private Duration round = FIRST_ROUND;

  enum Verdict {
    WAIT,
    /// The cycle runs through a claim that only waits ahead of this one, so this one may pass it.
    PASS,
    GIVE_UP
  }

  /// @param localClaim null for a wait for the older users of a table
  LockWait(
      LockServices services,
      OwnerLocks holder,
      LockRequest request,
      @Nullable LocalClaim localClaim) {
    this.services = services;
    this.holder = holder;
    this.request = request;
    this.localClaim = localClaim;
    this.sinceMillis = services.waits().clock().wallMillis();
    this.sinceNanos = services.nanos();
    this.shown = holder.client.waitsFor(request);
    holder.wait = this;
  }

  @Nullable TransactionId identity() {
    return identity;
  }

  Duration nextRound() {
    Duration next = round;
    round = Collections.min(List.of(round.multipliedBy(2), LONGEST_ROUND));
    Duration limit = holder.client.lockTimeout();
    return limit.isZero()
        ? next
        : Duration.ofNanos(
            Math.clamp(
                limit.toNanos() - (services.nanos() - sinceNanos), 1_000_000, next.toNanos()));
  }

  void check() {
    holder.client.checkCancelled();
    requireInTime(holder.client, services.nanos() - sinceNanos);
  }

  static void requireInTime(LockClient client, long waitedNanos) {
    Duration limit = client.lockTimeout();
    if (!limit.isZero() && waitedNanos >= limit.toNanos()) {
      throw new SqlException(
          SqlState.LOCK_NOT_AVAILABLE, "canceling statement due to lock timeout");
    }
  }

  void show(List<LockAnswer.Owner> users) {
    olderUsers = Each.map(users, LockAnswer.Owner::number);
  }

  /// Reports the wait, and returns what to do next.
  ///
  /// @param givesWay whether this owner should be the victim in preference to others
  Verdict report(List<LockAnswer.Owner> holders, List<LockAnswer.Owner> ahead, boolean givesWay) {
    TransactionId own = identity;
    if (own == null) {
      own = new TransactionId(services.now().get());
      identity = own;
    }
    TransactionId hard = givesWay ? vertex(GIVES_WAY + own.begin().value()) : own;
    // The oldest waiter passes first and then gets a new id, so none starves.
    TransactionId soft = vertex(Long.MAX_VALUE - own.begin().value());
    List<WaitsForSink.Edge> edges = new ArrayList<>();
    addEdges(own, hard, holders, edges);
    addEdges(own, soft, ahead, edges);
    TransactionId transaction = holder.client.transaction();
    if (transaction != null && !edges.isEmpty()) {
      edges.add(new WaitsForSink.Edge(transaction, own));
    }
    Set<TransactionId> victims = services.deadlocks().report(edges);
    if (victims.contains(own) || victims.contains(hard)) {
      return Verdict.GIVE_UP;
    }
    if (victims.contains(soft)) {
      identity = null;
      round = FIRST_ROUND;
      return Verdict.PASS;
    }
    return Verdict.WAIT;
  }

  private static void addEdges(
      TransactionId from,
      TransactionId through,
      List<LockAnswer.Owner> owners,
      List<WaitsForSink.Edge> edges) {
    List<LockAnswer.Owner> known = Each.filter(owners, it -> it.identity() != 0);
    if (!known.isEmpty()) {
      edges.add(new WaitsForSink.Edge(from, through));
    }
    known.forEach(it -> edges.add(new WaitsForSink.Edge(through, vertex(it.identity()))));
  }

  private static TransactionId vertex(long value) {
    return new TransactionId(new Timestamp(value));
  }

  LockReport.Wait shown() {
    if (localClaim == null) {
      return new LockReport.Wait(request, sinceMillis, true, olderUsers);
    }
    return new LockReport.Wait(
        request,
        sinceMillis,
        false,
        localClaim.granted.isDone()
            ? List.of()
            : Each.map(Each.filter(localClaim.blockers(), it -> !it.isKeeper()), Claim::owner));
  }

  @Override
  public void close() {
    holder.wait = null;
    shown.close();
  }
}
