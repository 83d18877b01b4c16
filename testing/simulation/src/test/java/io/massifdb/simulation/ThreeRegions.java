package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.cluster.allocator.AllocatorSettings;
import io.massifdb.kvapi.Locality;
import io.massifdb.server.node.NodeSettings;
import io.massifdb.testkit.SimulatedNetwork.Link;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// Six nodes in the regions a, b and c, with the same round trip between any two regions. The
/// oracle and all leases begin in a.
final class ThreeRegions {
  final ScriptedCluster world;
  final Duration roundTrip;
  private final PlacementCheck check;

  ThreeRegions(Duration roundTrip) {
    this.roundTrip = roundTrip;
    world =
        new ScriptedCluster(
            Stream.of("a", "a", "b", "b", "c", "c").map(it -> new Locality(it, "z")).toList(),
            NodeSettings.DEFAULT.withAllocator(
                AllocatorSettings.DEFAULT.withInterval(Duration.ofSeconds(1))),
            1);
    check = new PlacementCheck(world.cluster());
    Link line = new Link(roundTrip.dividedBy(2), roundTrip.dividedBy(2), 0, 0);
    for (SimulatedMachine from : machines()) {
      machines().stream()
          .filter(to -> !to.locality().equals(from.locality()))
          .forEach(to -> world.cluster().network().set(from.id(), to.id(), line));
    }
  }

  /// Runs the statements, waits until the ranges are in place, and then runs the script.
  void play(List<String> setUp, Runnable script) {
    world.play(() -> {
      SimulatedClient admin = connect("a");
      setUp.forEach(admin::query);
      placeLeases("RANGE default", "a");
      script.run();
    });
  }

  List<SimulatedMachine> machines() {
    return world.cluster().machines();
  }

  List<SimulatedMachine> machinesIn(String region) {
    return machines().stream().filter(it -> it.locality().region().equals(region)).toList();
  }

  /// Connects to a node of the region that does not have the oracle.
  SimulatedClient connect(String region) {
    SimulatedMachine oracle = world.cluster().oracle();
    return world.connect(
        machinesIn(region).stream().filter(it -> !it.equals(oracle)).findFirst().orElseThrow(),
        "client in " + region);
  }

  void placeLeases(String target, String region) {
    connect("a")
        .query(
            "ALTER %s CONFIGURE ZONE USING lease_preferences = '[[+region=%s]]'"
                .formatted(target, region));
    for (int looks = 0; check.violation() != null; looks++) {
      assertThat(looks).as("%s: %s", check.violation(), check.layout()).isLessThan(400);
      world.sleep(Duration.ofMillis(250));
    }
    // Reads of the past then find the tables, and each node has measured its distances.
    world.sleep(Duration.ofSeconds(6));
  }

  /// Returns how many round trips between regions the work takes.
  double roundTripsOf(Runnable work) {
    long since = world.nanos();
    work.run();
    return (double) (world.nanos() - since) / roundTrip.toNanos();
  }

  /// Sums a metric over all nodes.
  double metric(String name) {
    return machines().stream()
        .mapToDouble(it -> it.sql().node().services().metrics().values().sum(name))
        .sum();
  }
}
