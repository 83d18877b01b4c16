package io.massifdb.execution.flow;

import java.util.List;

/// The next rows of a flow; none when it only shows that it is alive.
///
/// @param efforts with the last frame of a measured flow: of each stage, from the root to the scan

public record FlowFrame(
    List<byte[]> batches, boolean last, List<Effort> efforts, long lockWaitNanos) {
  public record Effort(long rows, long nanosToFirst, long nanos, long spilledBytes) {}

  public long bytes() {
    return batches.stream().mapToLong(batch -> batch.length).sum();
  }
}
