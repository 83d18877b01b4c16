package io.massifdb.rangestore.changes;

import io.massifdb.kvapi.Timestamp;
import java.util.concurrent.atomic.AtomicReference;

/// Keeps a leaseholder from raising its garbage collection threshold based on a stale list of
/// holds. A new hold is written first and then announced to its ranges. The fence rejects lists
/// that were read before an announcement. It starts at the lease's low-water mark, which is above
/// all announcements to earlier leases. Thread-safe.
public final class HoldFence {
  private final AtomicReference<Timestamp> fence;

  public HoldFence(Timestamp mark) {
    fence = new AtomicReference<>(mark);
  }

  /// A hold on the range may have been written at any time up to `to`.
  public void raise(Timestamp to) {
    fence.accumulateAndGet(to, Timestamp::max);
  }

  /// Whether a list of holds read after `knownAt` includes every hold that was granted.
  public boolean admits(Timestamp knownAt) {
    return !knownAt.isBefore(fence.get());
  }
}
