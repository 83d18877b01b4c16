package io.massifdb.txnlayer.routing;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Chooses a replica when the leaseholder is not needed or not known. Thread-safe.
public interface ReplicaChoice {
  /// Returns the replica that should serve a historical read, or null to use the leaseholder.
  @Nullable NodeId nearest(RangeDescriptor range, @Nullable NodeId leaseholder);

  /// Reports that the chosen replica declined a read, and how long it took to do so.
  default void declined(NodeId node, Duration after) {}

  default boolean seemsSilent(NodeId node) {
    return false;
  }

  /// Returns the shortest of the last round trips to another node. It is negative while unknown.
  default long distanceNanos(NodeId node) {
    return -1;
  }

  /// Returns the largest [#distanceNanos] of all nodes.
  default long farthestNanos() {
    return -1;
  }

  /// Returns a choice that only ever picks this node's own replica.
  static ReplicaChoice own(NodeId self) {
    return (range, _) -> range.replicaOn(self).isPresent() ? self : null;
  }
}
