package io.massifdb.rangestore.replication;

import java.time.Duration;

/**
 * What a leaseholder assumes of clocks (R7).
 *
 * @param driftPercent by how much the clock of one node may run slower than that of another; a
 *     lease is so much shorter than the voters' promise
 * @param stallLimit a store that is stuck for this long gives up its leases
 */
public record LeaseSettings(Mode mode, int driftPercent, Duration stallLimit) {
  private static final Duration STALL_LIMIT = Duration.ofSeconds(5);

  public static final LeaseSettings DEFAULT = new LeaseSettings(Mode.CLOCK, 25);

  /** With more a lease would end between two heartbeats whenever one is late. */
  private static final int DRIFT_PERCENT_MAX = 60;

  /** How a leaseholder knows that no other has come. */
  public enum Mode {
    /** By its clock: reads and timestamps cost no message. */
    CLOCK,
    /**
     * A quorum says so after each read and draw, for all together that wait: no clock is trusted.
     */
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

  /** From the sending of what a quorum acknowledged. */
  public Duration length(Duration promise) {
    return promise.multipliedBy(100L - driftPercent).dividedBy(100);
  }
}
