package io.massifdb.rangestore.loop;

import io.massifdb.kvapi.RangeId;
import io.massifdb.rangestore.snapshot.StagedSnapshot;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;

/// The threads that apply entries.
final class ApplyWorkers {
  private final RaftLoop loop;
  private final StallDetector stalls;
  private final List<ApplyWorker> all = new CopyOnWriteArrayList<>();
  private final Map<Integer, ApplyWorker> bulk = new TreeMap<>();

  ApplyWorkers(RaftLoop loop, StallDetector stalls) {
    this.loop = loop;
    this.stalls = stalls;
  }

  void start() {
    add(ApplyWorker.slow(loop, "raft-apply-system"));
    for (int i = 0; i < loop.settings().applyWorkers(); i++) {
      add(ApplyWorker.quick(loop, "raft-apply-" + i));
    }
  }

  /// Reserved ranges have their own worker, because a node may lag seconds behind a bulk load, and
  /// the oracle cannot wait that long for its window.
  ApplyWorker usualFor(RangeId range) {
    return range.isReserved() ? all.getFirst() : all.get(1 + number(range));
  }

  /// On the loop's thread. Starts the worker at its first use.
  ApplyWorker bulkFor(RangeId range) {
    return range.isReserved()
        ? usualFor(range)
        : bulk.computeIfAbsent(
            number(range), number -> add(ApplyWorker.slow(loop, "raft-apply-bulk-" + number)));
  }

  private int number(RangeId range) {
    return (int) (range.value() % loop.settings().applyWorkers());
  }

  private ApplyWorker add(ApplyWorker worker) {
    all.add(worker);
    stalls.watch(worker);
    return worker;
  }

  void close() throws InterruptedException {
    for (ApplyWorker worker : all) {
      worker.close();
    }
  }

  /// Chooses a worker so that short writes of other ranges do not wait behind a large snapshot.
  /// Runs on the loop's thread.
  ApplyWorker installerOf(StagedSnapshot staged) {
    RangeId range = staged.begin().range();
    return staged.chunks() > 1 ? bulkFor(range) : usualFor(range);
  }
}
