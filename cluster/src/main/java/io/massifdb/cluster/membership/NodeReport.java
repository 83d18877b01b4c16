package io.massifdb.cluster.membership;

import io.massifdb.kvapi.seam.Disk;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/// The state that a node reports to the allocator.
///
/// @param draining it is about to stop, and will come back
/// @param full its disk is nearly full
/// @param damaged it has found corrupt data
/// @param rebuilding it waits for replicas that it has lost with a corrupt file
/// @param disk null when it does not know
/// @param encryption null if it has no store key
/// @param processorUse the part of its processors that its process has used in the last seconds;
///   empty if that says nothing about the node's load
public record NodeReport(
    boolean draining,
    boolean full,
    boolean damaged,
    boolean rebuilding,
    Disk.@Nullable Space disk,
    @Nullable NodeEncryption encryption,
    Start start,
    OptionalDouble processorUse) {
  /// How far a node has come since a restart. Until it is done, it would serve leases slowly.
  public enum Start {
    DONE,
    /// It has yet to apply what it missed, and a lease would serve nothing until then.
    CATCHING_UP,
    /// Its JVM still loads and compiles code, and its caches are empty.
    WARMING_UP
  }

  /// Also used for nodes whose release sends no report.
  public static final NodeReport WELL = new NodeReport(false, false, false, false, null, null);

  public NodeReport(
      boolean draining,
      boolean full,
      boolean damaged,
      boolean rebuilding,
      Disk.@Nullable Space disk,
      @Nullable NodeEncryption encryption) {
    this(draining, full, damaged, rebuilding, disk, encryption, Start.DONE, OptionalDouble.empty());
  }

  public NodeReport withStart(Start other) {
    return new NodeReport(
        draining, full, damaged, rebuilding, disk, encryption, other, processorUse);
  }

  public NodeReport withProcessorUse(OptionalDouble other) {
    return new NodeReport(draining, full, damaged, rebuilding, disk, encryption, start, other);
  }
}
