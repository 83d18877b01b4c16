package io.massifdb.sqlengine.state.activity;

import java.util.concurrent.atomic.AtomicInteger;

/// Makes commits fail with 40001, so that an application can test its retry code. Only an embedded
/// cluster uses this. Thread-safe.
public final class ForcedConflicts {
  private volatile AtomicInteger remaining = new AtomicInteger();

  /// Sets the counter, shared by all nodes of the cluster, that each forced failure decrements.
  public void countDown(AtomicInteger shared) {
    remaining = shared;
  }

  /// Returns whether the calling commit must fail, and counts it if so.
  public boolean take() {
    AtomicInteger count = remaining;
    return count.get() > 0 && count.getAndUpdate(left -> Math.max(0, left - 1)) > 0;
  }
}
