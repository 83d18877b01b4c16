package io.massifdb.txnlayer.oracle;

/// The physical time that the oracle uses. It is the wall clock, unless that is behind the
/// timestamps already issued, because it was set back or the previous leader's clock was ahead.
/// Time then continues from the last timestamp at half speed until the wall clock catches up.
///
/// Time must not stand still, because leases and garbage collection limits end at timestamps. A
/// table whose DDL node died would otherwise stay locked until the clocks agree.
final class OracleTime {
  private static final long NANOS_PER_MILLI = 2_000_000;

  private boolean behind;
  private long fromMillis;
  private long fromNanos;

  /// Returns whether the wall clock was behind at the last reading.
  boolean isBehind() {
    return behind;
  }

  /// @param nanos a monotonic clock
  /// @param issuedMillis the time of the last timestamp that may have been issued
  /// @return at least `issuedMillis`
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
