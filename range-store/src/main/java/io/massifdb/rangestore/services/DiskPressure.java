package io.massifdb.rangestore.services;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.kvapi.task.Deadline;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/// Which nodes are short of disk space, for the clean-ups of a leaseholder. A clean-up writes on
/// every replica of its range, and what it removes keeps its space until a compaction. Thread-safe.
public final class DiskPressure {
  /// The longest wait of one step for compactions. It only slows a clean-up down, because
  /// statements may wait for that.
  public static final Duration DELAY_MAX = Duration.ofSeconds(1);

  private static final Backoff POLL = Backoff.constant("disk-pressure", Duration.ofMillis(20));

  private final AtomicLong copyBytes = new AtomicLong(Long.MAX_VALUE);
  private volatile Set<NodeId> scarce = Set.of();
  private volatile Set<NodeId> behind = Set.of();

  /// @param scarce the nodes that are short of space
  /// @param behind those of them that have yet to compact away what clean-ups have removed
  public void set(Set<NodeId> scarce, Set<NodeId> behind) {
    this.scarce = Set.copyOf(scarce);
    this.behind = Set.copyOf(behind);
  }

  /// Sets what the clean-ups of this store may copy until the next call.
  public void allowCopies(long bytes) {
    copyBytes.set(bytes);
  }

  /// Waits until this store's own disk has room for a step that copies `bytesMax` at most, and
  /// takes that room. Notices would come too late for a disk with little of it.
  ///
  /// @return false if there was no room in time
  public boolean awaitRoomToCopy(long bytesMax, Deadline deadline) throws InterruptedException {
    return POLL.await(deadline, () -> takeRoom(bytesMax));
  }

  private boolean takeRoom(long bytes) {
    return bytes <= 0 || copyBytes.getAndUpdate(it -> it >= bytes ? it - bytes : it) >= bytes;
  }

  /// Whether a replica of the range is short of space.
  public boolean isScarce(RangeDescriptor range) {
    return hasReplicaOn(scarce, range);
  }

  /// Waits until no replica of the range is behind with its compactions, for `patience` at most.
  public void awaitCompactions(RangeDescriptor range, Clock clock, Duration patience)
      throws InterruptedException {
    if (hasReplicaOn(behind, range)) {
      POLL.await(Deadline.in(clock, patience), () -> !hasReplicaOn(behind, range));
    }
  }

  private static boolean hasReplicaOn(Set<NodeId> nodes, RangeDescriptor range) {
    return !nodes.isEmpty() && range.replicas().stream().anyMatch(it -> nodes.contains(it.node()));
  }
}
