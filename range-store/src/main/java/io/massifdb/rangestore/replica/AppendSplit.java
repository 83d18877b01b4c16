package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.GroupKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.rangestore.evaluation.WriteEvaluation;
import io.massifdb.rangestore.load.GroupBlocks;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// Splits a nearly full range just before a batch that appends many rows to it. The right side is
/// empty, so the split needs no search for the middle and no recount. Thread-safe.
final class AppendSplit {
  /// For smaller batches, checking the range's end is not worthwhile.
  private static final int WRITES_MIN = 32;

  private final Replica replica;

  /// Only one split is tried, because batches of a bulk load overtake each other and each late one
  /// would cut off another sliver.
  private final AtomicBoolean tried = new AtomicBoolean();

  AppendSplit(Replica replica) {
    this.replica = replica;
  }

  /// After a split the batch has the wrong epoch, and its sender retries at the new range.
  void before(BatchRequest batch, Deadline deadline) throws InterruptedException {
    if (tried.get() || !replica.host().isNearlyFull(replica)) {
      return;
    }
    Key first = firstKeyOfLoad(batch);
    KeySpan range = replica.state().span();
    if (first == null
        || !range.contains(first)
        || !replica.reader().holdsNothing(new KeySpan(first, range.end()))) {
      return;
    }
    Key at = splitPoint(first, range);
    if (at != null && tried.compareAndSet(false, true)) {
      var _ = new SplitExecution(replica, new Request.Split(at, false), deadline).run();
    }
  }

  /// A tenant group that is still whole leaves its neighbours instead, and may then fill the range.
  private @Nullable Key splitPoint(Key first, KeySpan range) {
    Key edge = GroupBlocks.around(first).start();
    if (!GroupKeys.ALL.contains(first) || edge.compareTo(range.start()) < 0) {
      return first;
    }
    KeySpan neighbours = range.before(edge);
    return neighbours == null || replica.reader().holdsNothing(neighbours) ? null : edge;
  }

  private static @Nullable Key firstKeyOfLoad(BatchRequest batch) {
    if (batch.requests().getFirst() instanceof Request.Upkeep.Ingest ingest) {
      return ingest.span().start();
    }
    Key first = Key.MAX;
    int writes = 0;
    for (Request request : batch.requests()) {
      if (WriteEvaluation.isWrite(request) && request.span().isPoint()) {
        writes++;
        first = request.span().start().compareTo(first) < 0 ? request.span().start() : first;
      }
    }
    return writes < WRITES_MIN ? null : first;
  }
}
