package io.massifdb.execution.operator.apply;

import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.flow.FlowTargets;
import io.massifdb.execution.usage.TableUsage;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.planner.plan.Locking;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The data as a trial sees it: only what has been fetched already.
final class TrialReads extends SubQueryAccess {
  private final BatchedReads reads;
  private final TableUsage usage;

  TrialReads(BatchedReads reads, TableUsage usage) {
    this.reads = reads;
    this.usage = usage;
  }

  @Override
  public TableUsage usage() {
    return usage;
  }

  @Override
  public List<byte @Nullable []> getAll(List<Key> keys, Locking locking) {
    endIfLocks(locking);
    List<byte @Nullable []> values = new ArrayList<>(keys.size());
    keys.forEach(key -> values.add(reads.valueOrWant(key)));
    return values;
  }

  @Override
  public DataAccess.Chunks scan(
      KeySpans spans, boolean reverse, byte @Nullable [] program, long rowLimit, Locking locking) {
    endIfLocks(locking);
    return new FetchedChunks(reads, new PageRead(spans, reverse, program, rowLimit)) {
      @Override
      @Nullable Chunk notFetched(PageRead page, PageRead rest, long rowsMax) {
        reads.want(page);
        return null;
      }
    };
  }

  /// Ends the trial, because a batch would validate these reads.
  @Override
  public <T> T readInPlaceOf(KeySpan witness, Supplier<T> unvalidated) {
    throw new TrialEnded();
  }

  private static void endIfLocks(Locking locking) {
    if (locking.locks()) {
      throw new TrialEnded();
    }
  }

  /// Ends the trial: a scan large enough for flows gains nothing from batching.
  @Override
  public @Nullable FlowTargets flows(KeySpans spans) {
    throw new TrialEnded();
  }
}
