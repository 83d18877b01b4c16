package io.massifdb.execution.vectorindex;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The result of k-means over points on disk. It keeps only the centroids in memory.
final class Centroids {
  private static final int ITERATIONS = 4;

  /// Each iteration looks at about this many points for each centroid.
  private static final int SAMPLES = 48;

  /// A point is compared with this many centroids, from the groups that are nearest to it.
  private static final int COMPARED = 1024;

  private static final int GROUP_SIZE_MAX = 64;

  private final List<float[]> centroids;

  /// Empty if there are so few centroids that a point is compared with all.
  private final List<Bisection.Group> groups;

  private Centroids(List<float[]> centroids) {
    this.centroids = centroids;
    this.groups =
        centroids.size() <= COMPARED ? List.of() : Bisection.of(centroids, GROUP_SIZE_MAX);
  }

  /// The memory that [#train] needs for each centroid.
  static long bytesOfEach(int dimensions) {
    return 2L * (dimensions * Float.BYTES + 32);
  }

  /// Runs Lloyd's algorithm, starting from points that are spread evenly over the file.
  static Centroids train(PointFile points, int count) {
    List<float[]> seeds = new ArrayList<>();
    points.sample(Math.ceilDiv(points.size(), count), 0, seeds::add);
    Centroids trained = new Centroids(seeds);
    for (int i = 1; i <= ITERATIONS; i++) {
      trained = trained.improved(points, i);
    }
    return trained;
  }

  private Centroids improved(PointFile points, int iteration) {
    float[][] sums = new float[centroids.size()][centroids.getFirst().length];
    long[] sizes = new long[centroids.size()];
    points.sample(
        Math.max(1, points.size() / SAMPLES / centroids.size()),
        iteration,
        point -> {
          int nearest = nearest(point);
          Bisection.add(point, sums[nearest]);
          sizes[nearest]++;
        });
    List<float[]> means = new ArrayList<>();
    for (int i = 0; i < sums.length; i++) {
      means.add(sizes[i] == 0 ? centroids.get(i) : Bisection.divided(sums[i], sizes[i]));
    }
    return new Centroids(means);
  }

  /// Returns the number of the nearest centroid, or among many of one that is nearly so.
  int nearest(float[] point) {
    Closest closest = new Closest(point);
    if (groups.isEmpty()) {
      for (int i = 0; i < centroids.size(); i++) {
        closest.offer(i);
      }
      return closest.number;
    }
    // A distance is not negative, so its bits sort as it does.
    long[] order = new long[groups.size()];
    for (int i = 0; i < order.length; i++) {
      order[i] =
          ((long) Float.floatToIntBits(Bisection.distance(point, groups.get(i).centroid())) << 32)
              | i;
    }
    Arrays.sort(order);
    for (int i = 0, compared = 0; compared < COMPARED; i++) {
      List<Integer> members = groups.get((int) order[i]).members();
      members.forEach(closest::offer);
      compared += members.size();
    }
    return closest.number;
  }

  private final class Closest {
    private final float[] point;
    private float distance = Float.POSITIVE_INFINITY;
    private int number;

    Closest(float[] point) {
      this.point = point;
    }

    void offer(int centroid) {
      float offered = Bisection.distance(point, centroids.get(centroid));
      if (offered < distance) {
        distance = offered;
        number = centroid;
      }
    }
  }
}
