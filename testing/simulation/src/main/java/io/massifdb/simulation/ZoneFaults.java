package io.massifdb.simulation;

import io.massifdb.cluster.allocator.Thresholds;
import io.massifdb.kvapi.Locality;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.rangestore.load.LoadSettings;
import io.massifdb.server.node.NodeSettings;
import io.massifdb.testkit.SeededRandom;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// Beside the nemesis: whole zones lose their power or are cut off, one at a time.
final class ZoneFaults {
  private static final int CALM_MILLIS_MAX = 3_000;
  private static final int OUTAGE_MILLIS_MAX = 4_000;

  private final SimulatedCluster cluster;
  private final Clock clock;
  private final SeededRandom random;
  private boolean over;

  ZoneFaults(SimulatedCluster cluster, Clock clock, SeededRandom random) {
    this.cluster = cluster;
    this.clock = clock;
    this.random = random;
  }

  /// Six nodes, two in each zone; so the first replicas of a range are not spread yet.
  static List<Locality> localities() {
    return Stream.of(
            new Locality("east", "a"), new Locality("east", "b"), new Locality("west", "c"))
        .flatMap(zone -> Stream.of(zone, zone))
        .toList();
  }

  /// So low that the few requests of a run move leases and replicas.
  static NodeSettings sensitiveToLoad(NodeSettings settings) {
    return settings
        .withDefault(LoadSettings.SPLIT_LOAD, 20L)
        .withDefault(Thresholds.LOAD_PATIENCE, Duration.ofSeconds(1));
  }

  /// Stops injecting faults. Those in effect last until the cluster is healed.
  void stop() {
    over = true;
  }

  void run() {
    try {
      for (pause(CALM_MILLIS_MAX); !over; pause(CALM_MILLIS_MAX)) {
        SimulatedMachine member =
            random.chance(0.5)
                ? cluster.oracle()
                : cluster.machines().get(random.nextInt(cluster.machines().size()));
        List<SimulatedMachine> zone = zoneOf(cluster, member);
        if (random.chance(0.5)) {
          zone.forEach(SimulatedMachine::crash);
        } else {
          cutOff(cluster, zone);
        }
        pause(OUTAGE_MILLIS_MAX);
        if (!over) {
          cluster.network().heal();
          zone.stream()
              .filter(machine -> !machine.isRunning())
              .forEach(machine -> machine.start(false));
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void pause(int millisMax) throws InterruptedException {
    clock.sleep(Duration.ofMillis(random.nextInt(millisMax)));
  }

  static List<SimulatedMachine> zoneOf(SimulatedCluster cluster, SimulatedMachine member) {
    return cluster.machines().stream()
        .filter(it -> it.locality().equals(member.locality()))
        .toList();
  }

  /// Its nodes still reach each other.
  static void cutOff(SimulatedCluster cluster, List<SimulatedMachine> zone) {
    for (SimulatedMachine inside : zone) {
      for (SimulatedMachine outside : cluster.machines()) {
        if (!zone.contains(outside)) {
          cluster.network().cut(inside.id(), outside.id());
          cluster.network().cut(outside.id(), inside.id());
        }
      }
    }
  }
}
