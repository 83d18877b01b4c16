package io.massifdb.benchmarks.sweep;

/// How one run of a script on one server has ended.
sealed interface Outcome {
  /// @param answers a digest of all rows and counts that the timed and checking statements gave
  record Timed(double millis, long answers) implements Outcome {}

  /// The timed statements were stopped at the limit.
  record TooSlow(double millis) implements Outcome {}

  record Failed(String reason) implements Outcome {}

  /// The time, a lower bound of it, or NaN.
  default double millis() {
    return Double.NaN;
  }
}
