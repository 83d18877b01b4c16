package io.massifdb.rangestore.replication;

import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeId;
import java.util.Optional;

/// Makes the state machines of a store's replicas. Called at start, on apply workers and, for
/// snapshots, on the loop's thread: short reads of the engine are fine, waiting is not.
public interface ReplicaFactory {
  /// Opens the state machine of a group: at start for every group found in the engine, after a
  /// split was applied, and, with nothing of it in the engine yet, before a first snapshot is
  /// installed.
  RangeStateMachine open(ReplicaGroup group);

  /// Whether a snapshot may be accepted. It may not if the descriptor places the replica on another
  /// node, whose address this store may have inherited. Nor may it while another local replica
  /// overlaps the span, unless that belongs to the `absorbed` range, which the snapshot removes.
  boolean admits(RangeDescriptor descriptor, long replicaId, Optional<RangeId> absorbed);
}
