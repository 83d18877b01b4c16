package io.massifdb.cluster.allocator;

/// The average of a rate over about a minute, and how far chance may have moved it. Confined to the
/// allocator's thread.
final class SlowRate {
  private static final double MEMORY_SECONDS = 30;

  /// A report is itself an average, and as steady as a count over this time.
  private static final double REPORT_SECONDS = 10;

  private final double lump;
  private double latest;
  private double average;

  /// The mean square of the steps between reports. A lasting change is only one step.
  private double jitter;

  /// How much of the memory is filled.
  private double filled;

  /// @param lump what one transaction is assumed to add, until the reports show more noise
  SlowRate(double lump) {
    this.lump = lump;
  }

  /// @param seconds since the last report; more than 0
  void add(double rate, double seconds) {
    double fresh = 1 - StrictMath.exp(-seconds / MEMORY_SECONDS);
    double step = filled == 0 ? 0 : rate - latest;
    filled += (1 - filled) * fresh;
    average += (rate - average) * fresh / filled;
    jitter += (step * step - jitter) * fresh / filled;
    latest = rate;
  }

  double latest() {
    return latest;
  }

  double average() {
    return average;
  }

  /// The length of a plain count that would be as steady as the average.
  double seconds() {
    return 2 * MEMORY_SECONDS * filled / (2 - filled);
  }

  /// The standard deviation of the average, if the true rate is the given one.
  double noise(double rate) {
    return Math.sqrt(Math.max(lump * rate, REPORT_SECONDS * jitter) / seconds());
  }
}
