package io.massifdb.rangestore.replication;

import java.time.Duration;

/// The assumptions about clocks that leases rely on (R7).
///
/// @param driftPercent how much slower one node's clock may run than another's; a lease is shorter
///   than the voters' promise by this percentage
/// @param stallLimit a store that is stuck for this long gives up its leases
public record LeaseSettings(Mode mode, int driftPercent, Duration stallLimit) {
  private static final Duration STALL_LIMIT = Duration.ofSeconds(5);

  public static final LeaseSettings DEFAULT = new LeaseSettings(Mode.CLOCK, 25);

  /// With more drift, a lease would expire whenever one heartbeat is late.
  private static final int DRIFT_PERCENT_MAX = 60;

  /// How a leaseholder knows that it has not been replaced.
  public enum Mode {
    /// It trusts its clock, so reads and timestamps cost no message.
    CLOCK,
    /// A quorum confirms it after each read or timestamp allocation, in shared rounds. No clock is
    /// trusted.
    READ_INDEX
  }

  public LeaseSettings {
    if (driftPercent < 1 || driftPercent > DRIFT_PERCENT_MAX) {
      throw new IllegalArgumentException(
          "the drift of clocks must be 1 to " + DRIFT_PERCENT_MAX + " percent");
    }
  }

  public LeaseSettings(Mode mode, int driftPercent) {
    this(mode, driftPercent, STALL_LIMIT);
  }

  /// Returns the lease's length, counted from the sending of the message that a quorum
  /// acknowledged.
  public Duration length(Duration promise) {
    return promise.multipliedBy(100L - driftPercent).dividedBy(100);
  }
}
