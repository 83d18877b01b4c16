package io.massifdb.execution.vectorindex;

import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.admission.Work;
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

  private final List<Bisection.Group> groups;

  private Centroids(List<float[]> centroids) {
    this.centroids = centroids;
    this.groups = Bisection.of(centroids, centroids.size() <= COMPARED ? COMPARED : GROUP_SIZE_MAX);
  }

  /// The memory that [#train] needs for each centroid.
  static long bytesOfEach(int dimensions) {
    return 2L * (dimensions * Float.BYTES + 32);
  }

  /// Runs Lloyd's algorithm, starting from points that are spread evenly over the file.
  static Centroids train(PointFile points, int count) {
    List<float[]> seeds = new ArrayList<>();
    points.sample(Math.ceilDiv(points.size(), count), 0, (_, some) -> seeds.addAll(some));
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
        (_, some) -> {
          for (Closest each : nearest(some)) {
            Bisection.add(each.point, sums[(int) each.id]);
            sizes[(int) each.id]++;
          }
        });
    List<float[]> means = new ArrayList<>();
    for (int i = 0; i < sums.length; i++) {
      means.add(sizes[i] == 0 ? centroids.get(i) : Bisection.divided(sums[i], sizes[i]));
    }
    return new Centroids(means);
  }

  /// Finds for each point the number of the nearest centroid, or of one that is nearly so.
  List<Closest> nearest(List<float[]> points) {
    List<Closest> found = Each.map(points, Closest::new);
    List<List<Closest>> visitors = Each.map(groups, _ -> new ArrayList<>());
    long[] order = new long[groups.size()];
    for (Closest each : found) {
      Work.checkpoint();
      for (int i = 0; i < order.length; i++) {
        // A distance is not negative, so its bits sort as it does.
        float distance = Bisection.distance(each.point, groups.get(i).centroid());
        order[i] = ((long) Float.floatToIntBits(distance) << 32) | i;
      }
      Arrays.sort(order);
      for (int i = 0, compared = 0; i < order.length && compared < COMPARED; i++) {
        visitors.get((int) order[i]).add(each);
        compared += groups.get((int) order[i]).members().size();
      }
    }
    for (int i = 0; i < groups.size(); i++) {
      List<Integer> members = groups.get(i).members();
      Closest.compare(visitors.get(i), members, Each.map(members, centroids::get));
    }
    return found;
  }
}
