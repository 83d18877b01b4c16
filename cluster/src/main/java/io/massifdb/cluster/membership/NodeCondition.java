package io.massifdb.cluster.membership;

import io.massifdb.kvapi.seam.Disk;
import java.util.OptionalDouble;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The reasons why this node should get no replicas or leases, set by its components. Thread-safe.
public final class NodeCondition {
  private volatile boolean draining;
  private volatile boolean full;
  private volatile boolean damaged;
  private volatile boolean rebuilding;
  private volatile NodeReport.Start start = NodeReport.Start.DONE;
  private volatile Supplier<@Nullable NodeEncryption> encryption = () -> null;
  private volatile Supplier<OptionalDouble> processorUse = OptionalDouble::empty;

  /// The node gets nothing new and loses its leases. It keeps its replicas.
  public void setDraining(boolean now) {
    draining = now;
  }

  /// The node gets nothing new, and loses the replicas that another node can take.
  public void setFull(boolean now) {
    full = now;
  }

  /// Has the same effect as [#setDraining].
  public void setDamaged(boolean now) {
    damaged = now;
  }

  /// Makes other damaged nodes postpone their repair.
  public void setRebuilding(boolean now) {
    rebuilding = now;
  }

  /// Until its start is done, the node gets no lease that can stay where it is.
  public void setStart(NodeReport.Start now) {
    start = now;
  }

  /// Sets where reports get the state of encryption, which only informs the operator.
  public void setEncryption(Supplier<@Nullable NodeEncryption> state) {
    encryption = state;
  }

  /// Sets where reports get [NodeReport#processorUse].
  public void setProcessorUse(Supplier<OptionalDouble> meter) {
    processorUse = meter;
  }

  public NodeReport report(Disk.@Nullable Space disk) {
    return new NodeReport(
        draining, full, damaged, rebuilding, disk, encryption.get(), start, processorUse.get());
  }
}
