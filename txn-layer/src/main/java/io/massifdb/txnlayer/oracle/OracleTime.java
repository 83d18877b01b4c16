package io.massifdb.txnlayer.oracle;

/**
 * The oracle's present: the wall clock's, unless that lies behind what was issued already, because
 * it was set back or the leader before had a clock that went ahead. Then time goes on from there
 * half as fast as real time until the wall clock has caught up. It must go on: leases, fences and
 * the limits of garbage collection end at timestamps, and with a time that stands still a table
 * whose changer died would stay closed for as long as the clocks are apart.
 */
final class OracleTime {
  private static final long NANOS_PER_MILLI = 2_000_000;

  private boolean behind;
  private long fromMillis;
  private long fromNanos;

  /** Whether the wall clock lay behind at the last reading. */
  boolean isBehind() {
    return behind;
  }

  /**
   * @param wallMillis what the wall clock says
   * @param nanos a clock that is never set
   * @param issuedMillis of the last timestamp that was issued or may have been
   * @return not before {@code issuedMillis}
   */
  long millis(long wallMillis, long nanos, long issuedMillis) {
    if (wallMillis >= issuedMillis) {
      behind = false;
      return wallMillis;
    }
    long millis = fromMillis + (nanos - fromNanos) / NANOS_PER_MILLI;
    if (!behind || millis < issuedMillis) {
      behind = true;
      fromMillis = issuedMillis;
      fromNanos = nanos;
      return issuedMillis;
    }
    return millis;
  }
}
