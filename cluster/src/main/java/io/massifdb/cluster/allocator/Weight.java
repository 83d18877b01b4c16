package io.massifdb.cluster.allocator;

import java.time.Duration;

/// A measured load as the placement of tenant groups sees it: a multiple of a typical group's load,
/// which stays the same until the measurements contradict it. So neither noise nor a change that
/// all groups share moves anything. Loads that cannot be told from the expected one get exactly
/// that, and so equal tenants are spread evenly even at a low rate. Confined to the allocator's
/// thread.
final class Weight {
  /// Two loads are alike if they differ by at most this part, plus so many standard deviations.
  private static final double ALIKE_PART = 0.1;

  private static final double ALIKE_DEVIATIONS = 3;

  /// What all weights of a round share.
  ///
  /// @param typical the load of a typical group
  /// @param patience how long the measurements must contradict a weight
  /// @param beginsRest whether the placement has just come to rest
  record Scale(double typical, Duration patience, boolean beginsRest, long nowNanos) {}

  private final SlowRate rate;
  private double watchedSeconds;
  private boolean isFirm;
  private double value;

  /// What the measurements are compared with. The value may be nearly too far from the truth, and
  /// noise would then end a rest. So a rest begins with the measurement itself.
  private double reference;

  private long agreedNanos;

  /// @param lump see [SlowRate]
  Weight(double lump) {
    rate = new SlowRate(lump);
  }

  void measure(double load, double seconds) {
    rate.add(load, seconds);
    watchedSeconds += seconds;
  }

  /// Called after [#measure].
  void weigh(double expected, Scale scale) {
    double measured = rate.average() / scale.typical;
    if (scale.beginsRest && isLike(reference, scale)) {
      reference = measured;
    }
    if (isFirm && !isContradicted(reference * scale.typical)) {
      agreedNanos = scale.nowNanos;
    } else if (!isFirm || scale.nowNanos - agreedNanos >= scale.patience.toNanos()) {
      boolean isAsExpected = isLike(expected, scale);
      reference = isFirm || !isAsExpected ? measured : expected;
      value = isAsExpected ? expected : measured;
      agreedNanos = scale.nowNanos;
      isFirm = watchedSeconds > scale.patience.toMillis() / 1e3;
    }
  }

  private boolean isLike(double weight, Scale scale) {
    return Math.abs(rate.average() - weight * scale.typical) <= band(weight * scale.typical);
  }

  /// A burst stays in the average for a while, but not in the latest report.
  private boolean isContradicted(double load) {
    double band = band(load);
    double off = rate.average() - load;
    return Math.abs(off) > band && (rate.latest() - load) * Math.signum(off) > band / 2;
  }

  private double band(double load) {
    double larger = Math.max(load, rate.average());
    return ALIKE_PART * larger + ALIKE_DEVIATIONS * rate.noise(larger);
  }

  double value() {
    return value;
  }

  /// Whether the load was watched for longer than the patience.
  boolean isFirm() {
    return isFirm;
  }

  SlowRate rate() {
    return rate;
  }
}
