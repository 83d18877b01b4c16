package io.massifdb.execution.vectorindex;

import io.massifdb.expression.distance.Kernels;
import io.massifdb.kvapi.admission.Work;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/// Groups points by cutting them in two with 2-means, until no group is too large.
final class Bisection {
  private static final int ITERATIONS = 5;

  /// Each side gets at least one point in this many. In many dimensions 2-means may cut off a
  /// single outlier, and it cannot part equal points at all.
  private static final int IMBALANCE_MAX = 4;

  private Bisection() {}

  /// @param members places in the list of points, ascending
  record Group(List<Integer> members, float[] centroid) {}

  static List<Group> of(List<float[]> points, int sizeMax) {
    List<Group> groups = new ArrayList<>();
    if (!points.isEmpty()) {
      cut(points, IntStream.range(0, points.size()).boxed().toList(), sizeMax, groups);
    }
    return groups;
  }

  private static void cut(
      List<float[]> points, List<Integer> members, int sizeMax, List<Group> groups) {
    if (members.size() <= sizeMax) {
      groups.add(new Group(members.stream().sorted().toList(), mean(points, members)));
      return;
    }
    int count = members.size();
    List<Integer> order = new ArrayList<>(members);
    float[] left = points.get(members.get(count / 3));
    float[] right = points.get(members.get(2 * count / 3));
    int border = 0;
    for (int i = 0; i < ITERATIONS; i++) {
      int least = Math.max(1, count / IMBALANCE_MAX);
      border = Math.clamp(sortByMargin(points, order, left, right), least, count - least);
      left = mean(points, order.subList(0, border));
      right = mean(points, order.subList(border, count));
    }
    cut(points, order.subList(0, border), sizeMax, groups);
    cut(points, order.subList(border, count), sizeMax, groups);
  }

  /// Puts first the members that prefer the left centroid most. Returns how many prefer it, and
  /// counts half of those that are undecided.
  private static int sortByMargin(
      List<float[]> points, List<Integer> members, float[] left, float[] right) {
    record Margin(int member, float margin) {}
    List<Margin> margins = new ArrayList<>(members.size());
    int halves = 0;
    for (int member : members) {
      Work.checkpoint();
      float margin = distance(points.get(member), left) - distance(points.get(member), right);
      margins.add(new Margin(member, margin));
      halves += margin < 0 ? 2 : margin == 0 ? 1 : 0;
    }
    margins.sort(Comparator.comparingDouble(Margin::margin));
    for (int i = 0; i < margins.size(); i++) {
      members.set(i, margins.get(i).member());
    }
    return halves / 2;
  }

  /// The squared Euclidean distance, by which all indexes assign points to cells.
  static float distance(float[] one, float[] other) {
    return Kernels.best().squaredL2(one, 0, other, 0, one.length);
  }

  private static float[] mean(List<float[]> points, List<Integer> members) {
    float[] sum = new float[points.getFirst().length];
    members.forEach(member -> add(points.get(member), sum));
    return divided(sum, members.size());
  }

  static void add(float[] point, float[] sum) {
    for (int i = 0; i < sum.length; i++) {
      sum[i] += point[i];
    }
  }

  /// Divides in place.
  static float[] divided(float[] sum, long count) {
    for (int i = 0; i < sum.length; i++) {
      sum[i] /= (float) count;
    }
    return sum;
  }
}
