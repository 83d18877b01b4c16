package io.massifdb.simulation.fault;

import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedNetwork.Link;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;

/// The faults of a run and their rates. Each seed draws them anew, and many rates are zero: a run
/// in which everything fails all the time explores less than many runs with a few faults each.
///
/// @param link how links between nodes behave while there are faults
/// @param weights of each fault among the nemesis' choices
/// @param calm mean time between two faults
/// @param repair mean time until a broken thing is repaired
/// @param syncMax the longest ordinary sync of a disk
/// @param stall probability that a sync takes up to a second
/// @param clockDrift largest deviation of a node's clock rate
public record FaultPlan(
    Link link,
    Map<Fault, Integer> weights,
    Duration calm,
    Duration repair,
    Duration syncMax,
    double stall,
    double clockDrift) {
  /// A world in which nothing but planned faults happens.
  private static final int WEIGHT_MAX = 10;

  private static final Duration QUICK_SYNC = Duration.ofNanos(200_000);

  /// A round trip then takes longer than `RangeSender.DISTANT_NANOS`.
  private static final Duration DISTANCE = Duration.ofMillis(3);

  /// No weight is drawn for these faults.
  private static final Set<Fault> ONLY_IN_FOCUS =
      Set.of(Fault.DAMAGE, Fault.SLOW_WORKERS, Fault.RETURN);

  public static FaultPlan draw(SeededRandom random, Focus focus) {
    return new FaultPlan(
        new Link(
            Duration.ofNanos(50_000),
            Duration.ofNanos(200_000L << random.nextInt(8)),
            sometimes(random, 0.02),
            sometimes(random, 0.1)),
        weights(random, focus.faults()),
        Duration.ofMillis(100L + random.nextInt(focus.faults().isEmpty() ? 1_200 : 400)),
        Duration.ofMillis(200L + random.nextInt(2_200)),
        Duration.ofNanos(100_000L << random.nextInt(7)),
        sometimes(random, 0.01),
        sometimes(random, 0.08));
  }

  /// The same without what is bad all the time.
  public FaultPlan withoutBackground() {
    return new FaultPlan(Link.LAN, weights, calm, repair, QUICK_SYNC, 0, 0);
  }

  /// The same with nodes so far apart that gateways use their paths for distant ranges.
  public FaultPlan withDistantNodes() {
    Link far =
        new Link(
            link.delayMin().plus(DISTANCE),
            link.delayMax().plus(DISTANCE),
            link.loss(),
            link.duplication());
    return new FaultPlan(far, weights, calm, repair, syncMax, stall, clockDrift);
  }

  private static double sometimes(SeededRandom random, double max) {
    return random.chance(0.5) ? random.nextDouble() * max : 0;
  }

  /// Some seeds know all faults, some one, most a few.
  private static Map<Fault, Integer> weights(SeededRandom random, Set<Fault> wanted) {
    double drawn = random.chance(0.2) ? 0 : random.chance(0.2) ? 0.9 : 0.5;
    double zero = wanted.isEmpty() || wanted.contains(Fault.DAMAGE) ? drawn : 0.9;
    Map<Fault, Integer> weights = new EnumMap<>(Fault.class);
    for (Fault fault : Fault.values()) {
      // A stream of its own keeps the seeds without this fault that are known to find planted bugs.
      SeededRandom draws =
          fault == Fault.NEW_ADDRESSES
              ? random.split("addresses")
              : fault == Fault.FLAPPING_LINK ? random.split("flapping") : random;
      weights.put(
          fault,
          ONLY_IN_FOCUS.contains(fault) || draws.chance(zero) ? 0 : 1 + draws.nextInt(WEIGHT_MAX));
    }
    if (wanted.equals(Focus.HEALTHY.faults())) {
      weights.clear();
    }
    weights.put(Fault.NOTHING, 1);
    wanted.forEach(fault -> weights.put(fault, WEIGHT_MAX));
    return weights;
  }

  public boolean has(Fault fault) {
    return weights.getOrDefault(fault, 0) > 0;
  }

  Fault choose(SeededRandom random) {
    int drawn = random.nextInt(weights.values().stream().mapToInt(Integer::intValue).sum());
    for (Map.Entry<Fault, Integer> each : weights.entrySet()) {
      drawn -= each.getValue();
      if (drawn < 0) {
        return each.getKey();
      }
    }
    throw new AssertionError("weights");
  }

  /// An exponentially distributed time with the given mean.
  public static Duration around(Duration mean, SeededRandom random) {
    double factor = -Math.log(1 - random.nextDouble());
    return Duration.ofNanos((long) (mean.toNanos() * Math.min(factor, 5)));
  }
}
