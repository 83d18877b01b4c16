package io.massifdb.rangestore.changes;

import io.massifdb.kvapi.Timestamp;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Keeps a leaseholder from raising its garbage collection threshold on a list of holds that is out
 * of date. A new hold is written first and then announced to its ranges; whoever read the holds
 * before an announcement is turned away. The fence starts at the lease's low-water mark, which lies
 * above all that earlier leases were told. Thread-safe.
 */
public final class HoldFence {
  private final AtomicReference<Timestamp> fence;

  public HoldFence(Timestamp mark) {
    fence = new AtomicReference<>(mark);
  }

  /** A hold on the range may have been written at any time up to {@code to}. */
  public void raise(Timestamp to) {
    fence.accumulateAndGet(to, Timestamp::max);
  }

  /** Has somebody who read the holds after {@code knownAt} seen every hold that was granted? */
  public boolean admits(Timestamp knownAt) {
    return !knownAt.isBefore(fence.get());
  }
}
