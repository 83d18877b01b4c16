package io.massifdb.rangestore;

import java.time.Duration;

/// Controls when dead versions move from the DATA family to HISTORY, where current reads skip them.
///
/// @param age how long a row must be unchanged before its dead versions move; older transactions
///   read both families
/// @param deadStepsMin a range moves versions once they have cost, or will cost, its scans this
///   many iterator steps
/// @param versionsPerCommand how many versions one command moves at most
public record HistorySettings(Duration age, long deadStepsMin, int versionsPerCommand) {
  public static final HistorySettings DEFAULT =
      new HistorySettings(Duration.ofSeconds(10), 4_000, 1_000);
}
