package io.massifdb.rangestore;

import io.massifdb.kvapi.FormatFeature;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.RangeStatistics;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.settings.ClusterSettings;
import io.massifdb.rangestore.load.CommitSample;
import io.massifdb.rangestore.load.LoadSettings;
import io.massifdb.rangestore.replica.Replica;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds borders that most commits of a range cross, and the span that should be one range instead.
/// A load or a split of an idle range makes such borders, since it cannot know which tables will be
/// used together. For one thread at a time.
final class CrossedBorders {
  private static final int SAMPLES_MIN = 16;

  /// Below so many writes a second, the sample may be old and there is little to gain.
  private static final double WRITES_MIN = 5;

  /// With fewer writes than one request in so many, a split by load would not see them and would
  /// make the border again.
  private static final int WRITES_PART = 32;

  /// At most one commit in so many may cross a new border.
  private static final int CROSSING_PART = 10;

  private final ClusterSettings settings;
  private final Clock clock;

  /// When two neighbours were last measured, which takes scans.
  private final Map<KeySpan, Long> measuredNanos = new HashMap<>();

  CrossedBorders(ClusterSettings settings, Clock clock) {
    this.settings = settings;
    this.clock = clock;
  }

  /// The part of the two ranges that should become one range; null if their border should stay.
  /// Ranges that two nodes serve stay apart, since one node may not be enough for them.
  @Nullable KeySpan spanToJoin(Neighbours pair) throws InterruptedException {

    if (!settings.isLoaded()
        || !settings.isActive(FormatFeature.LARGE_RANGES)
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
    return tables != null && takeTurn(pair) ? widestThatFits(pair, tables) : null;
  }

  /// The sampled commits that only this border keeps from one phase, if they are most of them.
  private static List<KeySpan> frequentCrossings(Replica side, Neighbours pair) {
    CommitSample sample = side.sampledCommits();
    List<KeySpan> crossing =
        sample.crossing(pair.border()).stream().filter(pair.span()::contains).toList();
    if (crossing.size() < SAMPLES_MIN || 2 * crossing.size() < sample.spans().size()) {
      return List.of();
    }
    double writes = side.load().writes();
    double reads = pair.left().load().reads() + pair.right().load().reads();
    return writes >= WRITES_MIN && writes * WRITES_PART >= reads ? crossing : List.of();
  }

  /// The next commits will write other rows of the same tables.
  private static KeySpan wholeTables(KeySpan keys) {
    return new KeySpan(
        Keys.tablePrefix(keys.start()), KeySpan.prefix(Keys.tablePrefix(keys.end())).end());
  }

  private boolean takeTurn(Neighbours pair) {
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
    RangeStatistics ofLeft = pair.left().size().of(new KeySpan(start, pair.border()));
    if (fits(ofLeft.plus(pair.right().size().statistics()))) {
      return new KeySpan(start, both.end());
    }
    RangeStatistics ofRight = pair.right().size().of(new KeySpan(pair.border(), end));
    if (fits(ofRight.plus(pair.left().size().statistics()))) {
      return new KeySpan(both.start(), end);
    }
    return fits(ofLeft.plus(ofRight)) ? new KeySpan(start, end) : null;
  }

  private static boolean isRarelyCrossed(Key border, Neighbours pair) {
    return Stream.of(pair.left(), pair.right())
        .map(Replica::sampledCommits)
        .allMatch(it -> it.crossing(border).size() * CROSSING_PART <= it.spans().size());
  }

  private boolean fits(RangeStatistics range) {
    return SizeLimits.sizeOf(range, settings) <= SizeLimits.filledBytes(settings);
  }
}
