package io.massifdb.execution.operator.apply;

import io.massifdb.execution.access.DataReads;
import io.massifdb.execution.flow.FlowTargets;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.txnlayer.FoundRows;
import io.massifdb.txnlayer.ReadSpec;
import io.massifdb.txnlayer.ScanSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The data as a trial sees it: only what has been fetched already.
final class TrialReads implements DataReads {
  private final BatchedReads reads;

  TrialReads(BatchedReads reads) {
    this.reads = reads;
  }

  @Override
  public FoundRows read(List<Key> keys, ReadSpec spec) {
    endIfLocks(spec.lock());
    List<byte @Nullable []> values = new ArrayList<>(keys.size());
    keys.forEach(key -> values.add(reads.valueOrWant(key)));
    return new FoundRows(keys, values);
  }

  @Override
  public Chunks scan(ScanSpec spec) {
    endIfLocks(spec.lock());
    return new FetchedChunks(reads, new PageRead(spec)) {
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

  @Override
  public List<@Nullable Page> firstPages(List<PageRead> pages) {
    return reads.firstPages(pages);
  }

  @Override
  public boolean hasDistantRanges() {
    return reads.hasDistantRanges();
  }

  /// A trial ends at its first lock, so it never sees a later version than its snapshot.
  @Override
  public boolean isReadCommitted() {
    return false;
  }

  @Override
  public Timestamp snapshot() {
    return Timestamp.ZERO;
  }

  private static void endIfLocks(LockStrength lock) {
    if (lock != LockStrength.NONE) {
      throw new TrialEnded();
    }
  }

  /// Ends the trial: a scan large enough for flows gains nothing from batching.
  @Override
  public @Nullable FlowTargets flows(KeySpans spans) {
    throw new TrialEnded();
  }
}
