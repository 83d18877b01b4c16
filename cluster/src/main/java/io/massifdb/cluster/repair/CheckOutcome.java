package io.massifdb.cluster.repair;

import java.util.Locale;

/// The outcome of comparing a range's replicas.
public enum CheckOutcome {
  /// All voters have the same checksum.
  CONSISTENT,
  /// A minority differed and has left the range.
  REPAIRED,
  /// Replicas differ, and none was replaced.
  DIVERGED,
  /// Some voter gave no checksum, or a difference was not seen again.
  INCOMPLETE;

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  public boolean isWell() {
    return this == CONSISTENT || this == REPAIRED;
  }
}
