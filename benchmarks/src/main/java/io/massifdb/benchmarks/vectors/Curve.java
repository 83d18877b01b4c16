package io.massifdb.benchmarks.vectors;

import java.util.List;
import java.util.OptionalDouble;

/// How one index trades recall for speed, with the points in ascending order of `hnsw.ef_search`.
record Curve(List<Point> points) {
  /// @param rate queries a second
  record Point(int efSearch, double recall, double rate, double medianMillis, double p99Millis) {}

  /// Returns the queries a second at that recall, or nothing if no point reaches it. Between two
  /// points, the logarithm of the rate is taken to be linear in the recall. If the first point is
  /// above the recall already, its rate counts.
  OptionalDouble rateAt(double recall) {
    for (int i = 0; i < points.size(); i++) {
      Point above = points.get(i);
      if (above.recall >= recall) {
        if (i == 0) {
          return OptionalDouble.of(above.rate);
        }
        Point below = points.get(i - 1);
        double share = (recall - below.recall) / (above.recall - below.recall);
        return OptionalDouble.of(below.rate * Math.pow(above.rate / below.rate, share));
      }
    }
    return OptionalDouble.empty();
  }
}
