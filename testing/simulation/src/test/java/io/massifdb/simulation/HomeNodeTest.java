package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.rangestore.ReplicaStatus;
import io.massifdb.server.node.NodeSettings;
import io.massifdb.testkit.SeededRandom;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The leases of a database gather on one node, and part again when that is not enough.
@Tag("slow")
class HomeNodeTest {
  private static final int RANGES = 9;
  private ScriptedCluster world;
  private SimulatedClient admin;
  private int generation;

  private int rangesInUse = RANGES;

  private void play(int nodes, Runnable script) {
    world = new ScriptedCluster(nodes, NodeSettings.DEFAULT);
    world.play(() -> {
      open();
      admin.query("CREATE TABLE t (id int PRIMARY KEY, v int)");
      admin.query("INSERT INTO t SELECT generate_series(0, 8), 0");
      admin.query("ALTER TABLE t SPLIT AT VALUES (1), (2), (3), (4), (5), (6), (7), (8)");
      sleep(30);
      assertThat(leaseholders()).hasSizeGreaterThan(1);
      assertThat(homes()).containsOnlyNulls();
      script.run();
      generation++;
    });
  }

  private void open() {
    world.cluster().machines().forEach(it -> it.sql().node().directory().serve(""));
    admin = world.connect(machine(1), "admin");
  }

  private SimulatedMachine machine(int node) {
    return world.cluster().machines().get(node - 1);
  }

  private void sleep(int seconds) {
    world.sleep(Duration.ofSeconds(seconds));
  }

  /// Replaces the clients. Each reads about 40 rows a second, so no range gets many requests.
  private void clientsAt(int... nodes) {
    int own = ++generation;
    for (int node : nodes) {
      world.spawn(
          "client",
          () -> {
            try (SimulatedClient client = world.connect(machine(node), "client")) {
              for (long i = 0; generation == own; i++) {
                client.query("SELECT v FROM t WHERE id = $1", i % rangesInUse);
                world.sleep(Duration.ofMillis(22));
              }
            }
          });
    }
  }

  /// Returns the nodes that hold the leases of the table's ranges and of the oracle's range.
  private Set<NodeId> leaseholders() {
    return new PlacementCheck(world.cluster())
        .leases().stream()
            .filter(it ->
                it.descriptor().id().equals(RangeId.SYSTEM)
                    || it.descriptor().span().start().compareTo(Keys.TABLES_START) >= 0)
            .map(ReplicaStatus::leader)
            .collect(Collectors.toSet());
  }

  /// As each node tells its clients.
  private List<NodeId> homes() {
    return world.cluster().machines().stream()
        .map(it -> it.sql().node().directory().home("massif"))
        .toList();
  }

  private void assertRestAt(NodeId home) {
    PlacementCheck check = new PlacementCheck(world.cluster());
    for (int second = 0; second < 20; second++) {
      assertThat(leaseholders()).as("after %s s: %s", second, check.layout()).containsExactly(home);
      assertThat(homes()).as("after %s s", second).containsOnly(home);
      sleep(1);
    }
  }

  @Test
  void evenlySpreadClientsGetAHomeWhichFollowsThemToAnotherNode() {
    play(
        3,
        () -> {
          clientsAt(1, 2, 3, 1, 2, 3);
          sleep(10);
          NodeId home = world.cluster().oracle().id();
          assertRestAt(home);
          int other = home.value() % 3 + 1;
          clientsAt(other, other, other);
          sleep(10);
          assertRestAt(new NodeId(other));
        });
  }

  @Test
  void rangesThatAreIdleForAWhileStayAtTheirHome() {
    play(
        3,
        () -> {
          clientsAt(1, 2, 3, 1, 2, 3);
          sleep(15);
          NodeId home = world.cluster().oracle().id();
          rangesInUse = 2;
          sleep(30);
          assertRestAt(home);
        });
  }

  @Test
  void replicasComeToAHomeThatLasts() {
    play(
        5,
        () -> {
          clientsAt(5, 5);
          sleep(90);
          assertRestAt(new NodeId(5));
        });
  }

  /// Few long transactions make the rate of each gateway swing, and their sum is near the
  /// threshold.
  @Test
  @Tag("long")
  @Tag("zones")
  void aLightLoadInBurstsComesToRest() {
    play(
        5,
        () -> {
          int own = ++generation;
          for (int node = 1; node <= 4; node++) {
            SeededRandom random = new SeededRandom(node);
            SimulatedClient client = world.connect(machine(node), "client");
            world.spawn(
                "client",
                () -> {
                  while (generation == own) {
                    for (int i = 0; i < 20; i++) {
                      client.query("SELECT v FROM t WHERE id = $1", random.nextInt(RANGES));
                    }
                    world.sleep(Duration.ofMillis(random.nextInt(3_000)));
                  }
                });
          }
          sleep(130);
          PlacementCheck check = new PlacementCheck(world.cluster());
          String layout = check.layout();
          for (int second = 0; second < 120; second++) {
            sleep(1);
            assertThat(check.layout()).as("after %s s", second).isEqualTo(layout);
          }
        });
  }

  /// Scans three ranges in turn, each for four seconds.
  private void report(int seconds) {
    for (int second = 0; second < seconds; second++) {
      for (int i = 0; i < 50; i++) {
        admin.query(
            "SELECT sum(v) FROM t WHERE id BETWEEN $1 AND $1 + 4999", 9 + second / 4 % 3 * 5_000);
      }
      sleep(1);
    }
  }

  private void addLargeRanges() {
    admin.query("ALTER TABLE t SPLIT AT VALUES (5009), (10009)");
    admin.query("INSERT INTO t SELECT generate_series(9, 15008), 1");
    sleep(20);
  }

  @Test
  void smallTransactionsBesideLargeScansMoveNoLease() {
    play(
        3,
        () -> {
          addLargeRanges();
          report(5);
          PlacementCheck check = new PlacementCheck(world.cluster());
          List<NodeId> before = tableLeases(check);
          rangesInUse = 1; // so that its requests would also draw its lease to their gateway
          int gateway = before.getFirst().value() % 3 + 1;
          clientsAt(gateway, gateway, gateway);
          report(30);
          assertThat(tableLeases(check)).isEqualTo(before);
          assertThat(homes()).containsOnlyNulls();
        });
  }

  private static List<NodeId> tableLeases(PlacementCheck check) {
    return check.leases().stream()
        .map(ReplicaStatus::leader)
        .toList()
        .subList(check.leases().size() - RANGES - 2, check.leases().size());
  }

  @Test
  void aDatabaseGetsItsHomeRightAfterAScanAndKeepsItThroughAReport() {
    play(
        3,
        () -> {
          addLargeRanges();
          admin.query("CREATE INDEX ON t (v)");
          admin.query("ANALYZE t");
          clientsAt(1, 2, 3, 1, 2, 3);
          sleep(10);
          NodeId home = world.cluster().oracle().id();
          assertThat(homes()).containsOnly(home);
          sleep(5); // The allocator has moved there too, and must first find the home itself.
          report(15);
          assertThat(homes()).containsOnly(home);
        });
  }

  @Test
  void anOverloadedHomeIsGivenUpAndTheLoadSpreads() {
    play(
        3,
        () -> {
          admin.query("SET CLUSTER SETTING allocator.load_threshold = '300'");
          clientsAt(1, 2, 3);
          sleep(15);
          assertThat(leaseholders()).hasSize(1);
          clientsAt(1, 2, 3, 1, 2, 3, 1, 2, 3);
          sleep(35);
          assertThat(leaseholders()).hasSize(3);
          assertThat(homes()).containsOnlyNulls();
        });
  }

  @Test
  void homesCanBeTurnedOff() {
    play(
        3,
        () -> {
          admin.query("SET CLUSTER SETTING allocator.home_nodes = 'false'");
          clientsAt(1, 2, 3);
          sleep(15);
          assertThat(leaseholders()).hasSizeGreaterThan(1);
          assertThat(homes()).containsOnlyNulls();
        });
  }

  @Test
  void leasePreferencesComeFirst() {
    world = new ScriptedCluster(NodeSettings.DEFAULT, 1);
    world.play(() -> {
      open();
      admin.query("CREATE TABLE t (id int PRIMARY KEY, v int)");
      admin.query("ALTER RANGE default CONFIGURE ZONE USING lease_preferences = '[[+zone=b]]'");
      assertThat(machine(1).locality().zone()).isEqualTo("a");
      clientsAt(1, 1);
      sleep(60);
      NodeId home = homes().getFirst();
      assertThat(machine(home.value()).locality().zone()).isEqualTo("b");
      assertRestAt(home);
      generation++;
    });
  }
}
