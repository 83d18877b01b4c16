package io.massifdb.cluster.metrics;

import java.util.Arrays;

/// The state of a histogram: a count for each bucket, not cumulative. Immutable.
public final class Buckets {
  public static final Buckets NONE = new Buckets(new double[0], new long[0]);

  private final double[] bounds;
  private final long[] counts;

  /// @param bounds the buckets' upper bounds, ascending; the last is infinite
  public Buckets(double[] bounds, long[] counts) {
    if (bounds.length != counts.length) {
      throw new IllegalArgumentException(bounds.length + " bounds, " + counts.length + " counts");
    }
    this.bounds = bounds.clone();
    this.counts = counts.clone();
  }

  public long count() {
    return Arrays.stream(counts).sum();
  }

  /// Adds two histograms. Where the bounds differ, an observation goes to the next higher bound.
  public Buckets plus(Buckets other) {
    if (bounds.length == 0) {
      return other;
    }
    long[] total = counts.clone();
    for (int i = 0; i < other.counts.length; i++) {
      int found = Arrays.binarySearch(bounds, other.bounds[i]);
      total[Math.min(found >= 0 ? found : -found - 1, total.length - 1)] += other.counts[i];
    }
    return new Buckets(bounds, total);
  }

  /// Returns the observations since `earlier`. A lower count means a restart, and then all
  /// observations are new.
  public Buckets minus(Buckets earlier) {
    if (!Arrays.equals(bounds, earlier.bounds)) {
      return this;
    }
    long[] since = new long[counts.length];
    for (int i = 0; i < since.length; i++) {
      since[i] = counts[i] - earlier.counts[i];
      if (since[i] < 0) {
        return this;
      }
    }
    return new Buckets(bounds, since);
  }

  /// Interpolated as by Prometheus' `histogram_quantile`; NaN without observations.
  public double quantile(double quantile) {
    double rank = quantile * count();
    long below = 0;
    for (int i = 0; i < counts.length; i++) {
      if (counts[i] > 0 && below + counts[i] >= rank) {
        double lower = i == 0 ? 0 : bounds[i - 1];
        return Double.isInfinite(bounds[i])
            ? lower
            : lower + (bounds[i] - lower) * (rank - below) / counts[i];
      }
      below += counts[i];
    }
    return Double.NaN;
  }
}
