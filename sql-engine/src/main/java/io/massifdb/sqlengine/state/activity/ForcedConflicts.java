package io.massifdb.sqlengine.state.activity;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Commits that are to fail with 40001, so that an application can test its retry code. Only an
 * embedded cluster asks for any. Thread-safe.
 */
public final class ForcedConflicts {
  private volatile AtomicInteger remaining = new AtomicInteger();

  /** Each commit that fails takes one from this count, which all nodes of a cluster share. */
  public void countDown(AtomicInteger shared) {
    remaining = shared;
  }

  /** Whether the commit that asks is to fail. */
  public boolean take() {
    AtomicInteger count = remaining;
    return count.get() > 0 && count.getAndUpdate(left -> Math.max(0, left - 1)) > 0;
  }
}
