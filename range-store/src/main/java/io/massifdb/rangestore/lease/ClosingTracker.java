package io.massifdb.rangestore.lease;

import io.massifdb.kvapi.Timestamp;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;

/// Tracks the closed timestamp of a lease (R8): no command proposed from now on writes at or below
/// it.
///
/// An evaluation that may write calls [#enter] first. It must then write above the current closed
/// timestamp, and its [Hold] keeps the closed timestamp below that write. It ends the hold when its
/// command is ordered among the proposals, or when it writes nothing. Each command carries the
/// closed timestamp of that moment, so closed timestamps reach every replica in log order.
///
/// Earlier leases need no tracking: their closed timestamps were at or below issued ones, and the
/// low-water mark M was allocated later. Guarded by `lock`.
public final class ClosingTracker {
  private final ReentrantLock lock = new ReentrantLock();
  private final TreeMap<Timestamp, Integer> holds = new TreeMap<>();
  private Timestamp promised;

  public ClosingTracker(Timestamp promised) {
    this.promised = promised;
  }

  /// An evaluation in progress.
  public final class Hold {
    private final Timestamp bound;
    private final Timestamp held;
    private boolean ended;

    private Hold(Timestamp bound, Timestamp held) {
      this.bound = bound;
      this.held = held;
    }

    /// The evaluation writes strictly above this.
    public Timestamp bound() {
      return bound;
    }

    /// Idempotent.
    public void end() {
      lock.lock();
      try {
        if (!ended) {
          ended = true;
          holds.computeIfPresent(held, (_, count) -> count == 1 ? null : count - 1);
        }
      } finally {
        lock.unlock();
      }
    }
  }

  /// Registers an evaluation that writes at `wanted`, or at a fresh timestamp.
  public Hold enter(Timestamp wanted) {
    lock.lock();
    try {
      // A write at or below the closed timestamp moves to a fresh timestamp, which is not known
      // yet.
      Timestamp held = wanted.isAfter(promised) ? new Timestamp(wanted.value() - 1) : promised;
      holds.merge(held, 1, Integer::sum);
      return new Hold(promised, held);
    } finally {
      lock.unlock();
    }
  }

  /// Raises the closed timestamp towards `target` as far as running evaluations allow, and returns
  /// it.
  public Timestamp raise(Timestamp target) {
    lock.lock();
    try {
      Map.Entry<Timestamp, Integer> lowest = holds.firstEntry();
      Timestamp possible = lowest == null ? target : Timestamp.min(target, lowest.getKey());
      promised = Timestamp.max(promised, possible);
      return promised;
    } finally {
      lock.unlock();
    }
  }
}
