package io.massifdb.rangestore;

import io.massifdb.kvapi.GroupKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.RangeStatistics;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.settings.ClusterSettings;
import io.massifdb.rangestore.load.CommitSample;
import io.massifdb.rangestore.load.GroupBlocks;
import io.massifdb.rangestore.load.LoadSettings;
import io.massifdb.rangestore.replica.Replica;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds range boundaries that most commits of a range cross, and the span that should be one range
/// instead. Bulk loads and splits of idle ranges create such boundaries, since they cannot know
/// which tables will be used together. Not thread-safe.
final class CrossedBoundaries {
  private static final int SAMPLES_MIN = 16;

  /// Below this many writes per second, the sample may be stale and there is little to gain.
  private static final double WRITES_MIN = 5;

  /// Writes must be at least the reads divided by this. Otherwise a load-based split would not
  /// notice them and would recreate the boundary.
  private static final int WRITES_PART = 32;

  /// At most one in this many commits may cross a new boundary.
  private static final int CROSSING_PART = 10;

  private final ClusterSettings settings;
  private final Clock clock;

  /// When each pair of neighbours was last measured. Measuring needs scans, so it is rate-limited.
  private final Map<KeySpan, Long> measuredNanos = new HashMap<>();

  CrossedBoundaries(ClusterSettings settings, Clock clock) {
    this.settings = settings;
    this.clock = clock;
  }

  /// Returns the part of the two ranges that should become one range, or null if their boundary
  /// should stay. Ranges with different leaseholders stay apart, since one node may not handle
  /// their load. So do tenant groups, which the allocator would split again.
  @Nullable KeySpan spanToJoin(Neighbours pair) throws InterruptedException {
    if (!settings.isLoaded()
        || GroupKeys.isEdge(pair.boundary())
        || !pair.right().isLeaseholder()
        || pair.statistics().isEstimate()) {
      return null;
    }
    KeySpan tables =
        Stream.of(pair.left(), pair.right())
            .flatMap(side -> frequentCrossings(side, pair).stream())
            .reduce(KeySpan::hull)
            .map(keys -> wholeTables(keys).intersect(pair.span()))
            .orElse(null);
    return tables != null && tryStartMeasurement(pair) ? widestThatFits(pair, tables) : null;
  }

  /// Returns the sampled commits that only this boundary keeps from being one-phase, if they are
  /// the majority.
  private static List<KeySpan> frequentCrossings(Replica side, Neighbours pair) {
    CommitSample sample = side.sampledCommits();
    List<KeySpan> crossing =
        sample.crossing(pair.boundary()).stream().filter(pair.span()::contains).toList();
    if (crossing.size() < SAMPLES_MIN || 2 * crossing.size() < sample.spans().size()) {
      return List.of();
    }
    double writes = side.load().writes();
    double reads = pair.left().load().reads() + pair.right().load().reads();
    return writes >= WRITES_MIN && writes * WRITES_PART >= reads ? crossing : List.of();
  }

  /// Widens the span to whole tables and groups, because later commits will write other rows of
  /// them.
  private static KeySpan wholeTables(KeySpan keys) {
    return GroupBlocks.groupOrTable(keys.start()).hull(GroupBlocks.groupOrTable(keys.end()));
  }

  private boolean tryStartMeasurement(Neighbours pair) {
    long now = clock.monotonicNanos();
    long delay = settings.get(LoadSettings.MERGE_DELAY).toNanos();
    measuredNanos.values().removeIf(then -> now - then > delay);
    return measuredNanos.putIfAbsent(pair.span(), now) == null;
  }

  private @Nullable KeySpan widestThatFits(Neighbours pair, KeySpan tables)
      throws InterruptedException {
    KeySpan both = pair.span();
    if (fits(pair.statistics())) {
      return both;
    }
    Key start = isRarelyCrossed(tables.start(), pair) ? tables.start() : both.start();
    Key end = isRarelyCrossed(tables.end(), pair) ? tables.end() : both.end();
    RangeStatistics ofLeft = pair.left().size().of(new KeySpan(start, pair.boundary()));
    if (fits(ofLeft.plus(pair.right().size().statistics()))) {
      return new KeySpan(start, both.end());
    }
    RangeStatistics ofRight = pair.right().size().of(new KeySpan(pair.boundary(), end));
    if (fits(ofRight.plus(pair.left().size().statistics()))) {
      return new KeySpan(both.start(), end);
    }
    return fits(ofLeft.plus(ofRight)) ? new KeySpan(start, end) : null;
  }

  private static boolean isRarelyCrossed(Key boundary, Neighbours pair) {
    return Stream.of(pair.left(), pair.right())
        .map(Replica::sampledCommits)
        .allMatch(it -> it.crossing(boundary).size() * CROSSING_PART <= it.spans().size());
  }

  private boolean fits(RangeStatistics range) {
    return SizeLimits.sizeOf(range, settings) <= SizeLimits.filledBytes(settings);
  }
}
