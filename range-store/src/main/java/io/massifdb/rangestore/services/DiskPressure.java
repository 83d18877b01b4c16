package io.massifdb.rangestore.services;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.kvapi.task.Deadline;
import java.time.Duration;
import java.util.Set;

/// Which nodes are short of disk space, for the clean-ups of a leaseholder. A clean-up writes on
/// every replica of its range, and what it removes keeps its space until a compaction. Thread-safe.
public final class DiskPressure {
  /// The longest delay of one step. A clean-up is slowed down but never stopped, because statements
  /// may wait for it.
  public static final Duration DELAY_MAX = Duration.ofSeconds(1);

  private static final Backoff POLL = Backoff.constant("disk-pressure", Duration.ofMillis(20));

  private volatile Set<NodeId> scarce = Set.of();
  private volatile Set<NodeId> behind = Set.of();

  /// @param scarce the nodes that are short of space
  /// @param behind those of them that have yet to compact away what clean-ups have removed
  public void set(Set<NodeId> scarce, Set<NodeId> behind) {
    this.scarce = Set.copyOf(scarce);
    this.behind = Set.copyOf(behind);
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
