package io.massifdb.cluster.allocator;

import java.util.Arrays;
import java.util.List;
import java.util.Random;

/// The clients of one database, whose behaviour never changes.
///
/// @param rate requests per second while no node serves most of them
/// @param perTransaction requests that arrive together
/// @param gateways the part of the transactions that each node sends, by its index
/// @param gain by which part the rate grows once one node serves all requests
/// @param weight what a request costs
/// @param scans the load of reports, which read one range after another
record SteadyDatabase(
    String name,
    double rate,
    int perTransaction,
    List<Double> gateways,
    double gain,
    double weight,
    double scans) {
  /// The rates at which some rule sets in: a database in use, a home, a main gateway, an overloaded
  /// node and the gathering limit of two processors, their limit for a home, and a split.
  private static final List<Integer> THRESHOLDS =
      List.of(5, 10, 50, 50, 50, 100, 300, 1_000, 2_000, 2_500, 8_000);

  static SteadyDatabase draw(String name, int nodes, Random random) {
    double rate = pick(THRESHOLDS, random) * (0.8 + 0.4 * random.nextDouble());
    return new SteadyDatabase(
        name,
        rate,
        pick(List.of(1, 4, 20), random),
        gateways(nodes, random),
        pick(List.of(0.0, 0.0, 0.5, 2.5), random),
        pick(List.of(1.0, 1.0, 1.0, 10.0), random),
        pick(List.of(0.0, 0.0, 0.0, 0.0, rate, 8_000.0), random));
  }

  /// One gateway, all alike, or one that is near a threshold of homes or of main gateways.
  private static List<Double> gateways(int nodes, Random random) {
    double[] parts = new double[nodes];
    int first = random.nextInt(nodes);
    int count = 2 + random.nextInt(nodes - 1);
    for (int i = 0; i < count; i++) {
      parts[(first + i) % nodes] = 1;
    }
    parts[first] =
        switch (random.nextInt(4)) {
          case 0 -> 1e9;
          case 1 -> 1;
          case 2 -> 1.2 + 0.6 * random.nextDouble();
          default -> (count - 1) * (6 + 6 * random.nextDouble());
        };
    double sum = Arrays.stream(parts).sum();
    return Arrays.stream(parts).mapToObj(part -> part / sum).toList();
  }

  static <T> T pick(List<T> choices, Random random) {
    return choices.get(random.nextInt(choices.size()));
  }

  /// A count of independent events.
  static double poisson(double mean, Random random) {
    if (mean > 30) {
      return Math.max(0, Math.rint(mean + Math.sqrt(mean) * random.nextGaussian()));
    }
    int count = 0;
    for (double sum = random.nextExponential(); sum < mean; sum += random.nextExponential()) {
      count++;
    }
    return count;
  }
}
