package io.massifdb.execution.flow;

import java.util.List;

/// The next rows of a flow. A frame without rows is a heartbeat.
///
/// @param efforts the statistics of each stage, from the root to the scan; set only in the last
///   frame of a profiled flow

public record FlowFrame(
    List<byte[]> batches, boolean last, List<StageStats> efforts, long lockWaitNanos) {
  public record StageStats(long rows, long nanosToFirst, long nanos, long spilledBytes) {}

  public long bytes() {
    return batches.stream().mapToLong(batch -> batch.length).sum();
  }
}
