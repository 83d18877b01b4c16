package io.massifdb.sqllocks.lock;

import io.massifdb.kvapi.NodeId;
import io.massifdb.sqllocks.lease.NodeLease;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.Nullable;

/// A claim of this node, with the last known state of its queue. Thread-safe.
final class LocalClaim {
  final LockRequest request;
  final Claim claim;

  /// Other nodes remove the claim once this lease has ended.
  final NodeLease lease;

  final CompletableFuture<Void> granted = new CompletableFuture<>();

  /// The nodes that were asked to raise a barrier for the claim.
  final Set<NodeId> barred = new ConcurrentSkipListSet<>();

  volatile LockQueue queue = LockQueue.EMPTY;

  /// When the node learned of the grant.
  volatile long grantedNanos;

  /// Whether the claim has been granted in a queue in the node's memory.
  volatile boolean wasKept;

  /// Set while the claim is granted under a reservation, and is in no queue.
  volatile Reservations.@Nullable Reservation deferredBy;

  LocalClaim(LockRequest request, Claim claim, NodeLease lease) {
    this.request = request;
    this.claim = claim;
    this.lease = lease;
  }

  LockName name() {
    return request.name();
  }

  /// Returns false if the claim is in its queue, or on its way there.
  boolean dropIfDeferred() {
    Reservations.Reservation reservation = deferredBy;
    return reservation != null && reservation.drop(this);
  }

  List<Claim> blockers() {
    return queue.blockers(claim).toList();
  }
}
