package io.massifdb.cluster.membership;

import io.massifdb.kvapi.seam.Disk;
import org.jspecify.annotations.Nullable;

/** Why this node should get no replicas or leases, as its parts have said. Thread-safe. */
public final class NodeCondition {
  private volatile boolean draining;
  private volatile boolean full;
  private volatile boolean damaged;
  private volatile boolean rebuilding;

  /** The node gets nothing new and loses its leases. It keeps its replicas. */
  public void setDraining(boolean now) {
    draining = now;
  }

  /** The node gets nothing new, and loses the replicas that another node can take. */
  public void setFull(boolean now) {
    full = now;
  }

  /** As {@link #setDraining}. */
  public void setDamaged(boolean now) {
    damaged = now;
  }

  /** Other damaged nodes put their repair off. */
  public void setRebuilding(boolean now) {
    rebuilding = now;
  }

  public NodeReport report(Disk.@Nullable Space disk) {
    return new NodeReport(draining, full, damaged, rebuilding, disk);
  }
}
