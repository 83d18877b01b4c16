package io.massifdb.execution.vectorindex;

import io.massifdb.kvapi.admission.Work;
import java.util.List;

/// The nearest of the centroids that a point has been compared with.
final class Closest {
  /// This many centroids fit into the processor's cache.
  private static final int TILE = 64;

  final float[] point;
  float distance = Float.POSITIVE_INFINITY;
  long id;
  float[] centroid;

  Closest(float[] point) {
    this.point = point;
    this.centroid = point;
  }

  /// Compares each point with each centroid. All points pass a few centroids before the next are
  /// read, since reading a centroid from memory takes several times as long as its distance.
  ///
  /// @param ids one for each centroid
  static void compare(List<Closest> points, List<? extends Number> ids, List<float[]> centroids) {
    for (int from = 0; from < centroids.size(); from += TILE) {
      int end = Math.min(centroids.size(), from + TILE);
      for (Closest each : points) {
        Work.checkpoint();
        for (int i = from; i < end; i++) {
          float distance = Bisection.distance(each.point, centroids.get(i));
          if (distance < each.distance) {
            each.distance = distance;
            each.id = ids.get(i).longValue();
            each.centroid = centroids.get(i);
          }
        }
      }
    }
  }
}
