package io.massifdb.execution.access;

import io.massifdb.kvapi.KeySpans;
import io.massifdb.planner.plan.Locking;
import io.massifdb.txnlayer.ReadSpec;
import io.massifdb.txnlayer.ScanSpec;
import org.jspecify.annotations.Nullable;

/// Describes reads with the [Locking] of a plan.
public final class Specs {
  private Specs() {}

  public static ReadSpec read(Locking locking) {
    return locking.locks()
        ? ReadSpec.locking(locking.strength(), locking.waitPolicy())
        : ReadSpec.PLAIN;
  }

  public static ReadSpec following(Locking locking, boolean searched) {
    return ReadSpec.following(locking.strength(), locking.waitPolicy(), searched);
  }

  public static ReadSpec check(Locking locking) {
    return ReadSpec.check(locking.strength(), locking.waitPolicy()).atPresent();
  }

  /// @param program encoded scan program to run beside the data; null for raw keys and values
  /// @param rowLimit 0 means no limit
  public static ScanSpec scan(
      KeySpans spans, boolean reverse, byte @Nullable [] program, long rowLimit, Locking locking) {
    return new ScanSpec(
        spans,
        reverse,
        program,
        rowLimit,
        0,
        locking.strength(),
        locking.waitPolicy(),
        false,
        false,
        null);
  }
}
