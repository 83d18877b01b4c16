package io.massifdb.txnlayer.routing;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Which replica a sender asks when the leaseholder is not needed, or not known. Thread-safe. */
public interface ReplicaChoice {
  /** The replica that should serve a read of the past; null: go the usual way. */
  @Nullable NodeId nearest(RangeDescriptor range, @Nullable NodeId leaseholder);

  /** The nearest replica took so long to decline a read. */
  default void declined(NodeId node, Duration after) {}

  default boolean seemsSilent(NodeId node) {
    return false;
  }

  /** For a node that knows nothing of the others. */
  static ReplicaChoice own(NodeId self) {
    return (range, _) -> range.replicaOn(self).isPresent() ? self : null;
  }
}
