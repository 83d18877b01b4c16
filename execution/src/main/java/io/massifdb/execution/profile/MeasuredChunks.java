package io.massifdb.execution.profile;

import io.massifdb.execution.access.DataReads;
import io.massifdb.planner.plan.PhysicalPlan;
import org.jspecify.annotations.Nullable;

/// Counts and times a scan whose rows are aggregated at the ranges.
final class MeasuredChunks implements DataReads.Chunks {
  private final DataReads.Chunks chunks;
  private final NodeMeasure measure;
  private final PhysicalPlan node;
  private final PlanProfile profile;
  private boolean first = true;

  MeasuredChunks(DataReads.Chunks chunks, PhysicalPlan node, PlanProfile profile) {
    this.chunks = chunks;
    this.measure = profile.measure(node);
    this.node = node;
    this.profile = profile;
    measure.loops++;
  }

  @Override
  public DataReads.@Nullable Chunk next(long rowsMax) {
    long started = profile.enter(node);
    DataReads.Chunk chunk = chunks.next(rowsMax);
    long spent = profile.leave() - started;
    measure.nanos += spent;
    if (first) {
      measure.nanosToFirst += spent;
      first = false;
    }
    if (chunk != null) {
      measure.rows += chunk.rows();
    }
    return chunk;
  }

  @Override
  public long visited() {
    return chunks.visited();
  }

  @Override
  public void close() {
    chunks.close();
  }
}
