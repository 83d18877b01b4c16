package io.massifdb.cluster.allocator;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.NodeId;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// What the allocator has concluded about a range of tenant groups that is in use, since its last
/// split or merge. Confined to the allocator's thread.
final class GroupRange {
  /// About what one transaction costs the leaseholder and a follower, at most.
  static final double LEASE_LUMP = 30;

  static final double FOLLOWER_LUMP = 2;

  private static final long LATELY_NANOS = Duration.ofMinutes(5).toNanos();

  private final Key end;
  private final Weight lease = new Weight(LEASE_LUMP);
  private final Weight follower = new Weight(FOLLOWER_LUMP);
  private final GroupGateway gateway;
  private NodeId reported;

  /// A report in the middle of a move names no leaseholder.
  private NodeId expected;

  private long usedNanos;
  private @Nullable Long movedNanos;

  GroupRange(Key end, NodeId leaseholder, long nowNanos) {
    this.end = end;
    gateway = new GroupGateway(nowNanos);
    reported = leaseholder;
    expected = leaseholder;
    usedNanos = nowNanos;
  }

  /// @param correction see [WorkModel#corrections]
  void round(RangeMemory memory, boolean isUsed, double correction, double seconds, long nowNanos) {
    NodeId holder = memory.leaseholder();
    if (holder != null) {
      if (!holder.equals(reported)) {
        gateway.hasMoved(holder, nowNanos);
        movedNanos = nowNanos;
      } else if (!memory.isBridging()) {
        gateway.round(memory.load().gateways(), seconds, nowNanos);
      }
      reported = holder;
      expected = holder;
    }
    usedNanos = isUsed ? nowNanos : usedNanos;
    lease.measure(WorkModel.ofLease(memory) * correction, seconds);
    follower.measure(WorkModel.ofFollower(memory), seconds);
  }

  /// Called when the allocator moves the lease.
  void moves(NodeId to, ClusterView view) {
    gateway.moves(view.takesLeases(expected) ? expected : null, to, lease.value());
    expected = to;
  }

  boolean endsAt(Key key) {
    return end.equals(key);
  }

  boolean wasUsedLately(long nowNanos) {
    return nowNanos - usedNanos < LATELY_NANOS;
  }

  boolean hasMovedLately(long nowNanos) {
    return movedNanos != null && nowNanos - movedNanos < LATELY_NANOS;
  }

  NodeId leaseholder() {
    return expected;
  }

  Weight lease() {
    return lease;
  }

  Weight follower() {
    return follower;
  }

  GroupGateway gateway() {
    return gateway;
  }
}
