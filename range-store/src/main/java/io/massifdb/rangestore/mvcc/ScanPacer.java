package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.RangeStatistics;
import io.massifdb.kvapi.seam.Clock;
import java.time.Duration;

/// Makes a [StatisticsScan] give up its thread every few milliseconds. The scan does not queue
/// behind statements as other background work does, because writers may be waiting for its split.
public final class ScanPacer {
  private static final int ENTRIES_PER_TURN = 4_096;
  private static final long BYTES_PER_TURN = 4 << 20;
  private static final Duration PAUSE = Duration.ofNanos(200_000);

  private final Clock clock;
  private RangeStatistics atPause = RangeStatistics.ZERO;

  public ScanPacer(Clock clock) {
    this.clock = clock;
  }

  /// Counts the next entry of the scan, after a pause when one is due.
  public void step(StatisticsScan scan) throws InterruptedException {
    RangeStatistics since = scan.counted().minus(atPause);
    if (since.versions() + since.intents() >= ENTRIES_PER_TURN
        || since.totalBytes() >= BYTES_PER_TURN) {
      atPause = scan.counted();
      clock.sleep(PAUSE);
    }
    scan.step();
  }
}
