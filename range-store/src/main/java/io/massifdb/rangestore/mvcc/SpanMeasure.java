package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.RangeStatistics;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.EngineReader;

/// Finds the statistics of a part of a range at a bounded cost, since monitoring asks for those of
/// every table repeatedly. It scans the part, or the rest of the range if that is smaller. If both
/// are large, it scans the start of the part and extrapolates by the engine's size estimates.
public final class SpanMeasure {
  /// The most that a sample is scaled up. A smaller share of the stored bytes is not
  /// representative.
  private static final int FACTOR_MAX = 16;

  private final Engine engine;
  private final EngineReader snapshot;
  private final Clock clock;
  private final long versionsMax;

  public SpanMeasure(Engine engine, EngineReader snapshot, Clock clock, long versionsMax) {
    this.engine = engine;
    this.snapshot = snapshot;
    this.clock = clock;
    this.versionsMax = versionsMax;
  }

  /// @param whole the statistics of the range in the snapshot
  public RangeStatistics of(KeySpan part, KeySpan range, RangeStatistics whole)
      throws InterruptedException {
    if (!whole.isEstimate()
        && range.contains(part)
        && 2 * stored(part.start(), part.end()) > stored(range.start(), range.end())) {
      RangeStatistics rest =
          count(range.start(), part.start()).plus(count(part.end(), range.end()));
      if (!rest.isEstimate()) {
        return whole.minus(rest);
      }
    }
    return of(part);
  }

  /// Measures the span without using the range's statistics.
  public RangeStatistics of(KeySpan span) throws InterruptedException {
    return count(span.start(), span.end());
  }

  private RangeStatistics count(Key from, Key to) throws InterruptedException {
    if (from.compareTo(to) >= 0) {
      return RangeStatistics.ZERO;
    }
    ScanPacer pacer = new ScanPacer(clock);
    long limit = versionsMax;
    try (StatisticsScan scan = new StatisticsScan(snapshot, new KeySpan(from, to))) {
      for (Key row = scan.nextRow(); row != null; row = scan.nextRow()) {
        if (scan.counted().versions() > limit) {
          long seen = stored(from, row);
          long all = stored(from, to);
          if (seen > 0 && all <= seen * FACTOR_MAX) {
            return times(scan.counted(), Math.max(1, (double) all / seen));
          }
          limit += versionsMax;
        }
        pacer.step(scan);
      }
      return scan.counted();
    }
  }

  private long stored(Key from, Key to) {
    return from.compareTo(to) < 0 ? engine.approximateVersionBytes(from.bytes(), to.bytes()) : 0;
  }

  private static RangeStatistics times(RangeStatistics seen, double factor) {
    return new RangeStatistics(
        Math.round(seen.liveBytes() * factor),
        Math.round(seen.liveKeys() * factor),
        Math.round(seen.versionBytes() * factor),
        Math.round(seen.versions() * factor),
        seen.intentBytes(),
        seen.intents(),
        1);
  }
}
