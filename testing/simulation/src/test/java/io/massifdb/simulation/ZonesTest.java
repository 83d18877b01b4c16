package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.cluster.allocator.AllocatorSettings;
import io.massifdb.cluster.allocator.Thresholds;
import io.massifdb.expression.SqlException;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.rangestore.MvccSettings;
import io.massifdb.rangestore.ReplicaStatus;
import io.massifdb.rangestore.load.LoadSettings;
import io.massifdb.rangestore.replication.RaftActivity;
import io.massifdb.server.node.Node;
import io.massifdb.server.node.NodeSettings;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedNetwork.Link;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Six nodes in three zones with 10 ms between them, in virtual time.
@Tag("slow")
class ZonesTest {
  private static final Link BETWEEN_ZONES =
      new Link(Duration.ofMillis(4), Duration.ofMillis(6), 0, 0);
  private static final int ACCOUNTS = 20;

  private ScriptedCluster world;
  private List<SimulatedMachine> machines;
  private PlacementCheck check;
  private SimulatedClient admin;
  private final Map<NodeId, Long> lastSuccessNanos = new TreeMap<>();
  private boolean over;
  private int readers;
  private long longestNanos;

  private void play(long seed, NodeSettings settings, Runnable script) {
    world =
        new ScriptedCluster(
            settings.withAllocator(AllocatorSettings.DEFAULT.withInterval(Duration.ofSeconds(1))),
            seed);
    machines = world.cluster().machines();
    check = new PlacementCheck(world.cluster());
    for (SimulatedMachine from : machines) {
      machines.stream()
          .filter(to -> !to.locality().equals(from.locality()))
          .forEach(to -> world.cluster().network().set(from.id(), to.id(), BETWEEN_ZONES));
    }
    world.play(() -> {
      admin = world.connect(machines.getLast(), "admin");
      admin.query("CREATE TABLE accounts (id INT PRIMARY KEY, balance INT)");
      admin.query("INSERT INTO accounts SELECT generate_series(1, 1000), 0");
      script.run();
      over = true;
    });
  }

  private void await(BooleanSupplier condition) {
    for (int looks = 0; !condition.getAsBoolean(); looks++) {
      assertThat(looks).as("%s: %s", check.violation(), check.layout()).isLessThan(400);
      world.sleep(Duration.ofMillis(250));
    }
  }

  private void configure(String target, String values) {
    admin.query("ALTER " + target + " CONFIGURE ZONE USING " + values);
    await(() -> check.violation() == null);
  }

  private static Node node(SimulatedMachine machine) {
    return machine.sql().node();
  }

  /// The zone has the oracle, leases, and clients that hold locks which the others want.
  @Test
  void theLossOfAZoneHoldsTheOthersUpForLessThanThreeSeconds() {
    loseAZone(1, true);
  }

  @ParameterizedTest
  @CsvSource({"2, false", "3, true", "4, false", "5, true", "6, true", "7, true"})
  @Tag("long")
  @Tag("zones")
  void loseAZone(long seed, boolean silently) {
    play(
        seed,
        NodeSettings.DEFAULT,
        () -> {
          admin.query("ALTER TABLE accounts SPLIT AT VALUES (7), (14)");
          configure("RANGE default", "lease_preferences = '[[+zone=a]]'");
          List<SimulatedMachine> lost =
              ZoneFaults.zoneOf(world.cluster(), world.cluster().oracle());
          machines.forEach(
              machine -> world.spawn("client", () -> transfer(machine, !lost.contains(machine))));
          world.sleep(Duration.ofMillis(1_000 + 137 * seed));
          if (silently) {
            ZoneFaults.cutOff(world.cluster(), lost);
          } else {
            lost.forEach(SimulatedMachine::crash);
          }
          world.sleep(Duration.ofSeconds(4));
          assertThat(lastSuccessNanos.values())
              .allMatch(at -> world.nanos() - at < Duration.ofSeconds(1).toNanos());
          assertThat(Duration.ofNanos(longestNanos))
              .isBetween(Duration.ofMillis(500), Duration.ofSeconds(3));
          assertThat(admin.query("SELECT sum(balance) FROM accounts").rows())
              .containsExactly(List.of("0"));
        });
  }

  private void transfer(SimulatedMachine gateway, boolean survives) {
    SimulatedClient client = world.connect(gateway, "client " + gateway.id());
    SeededRandom random = new SeededRandom(gateway.id().value());
    long since = world.nanos();
    while (!over && !client.isBroken()) {
      long from = 1L + random.nextInt(ACCOUNTS / 2);
      try {
        client.query("BEGIN");
        client.query("UPDATE accounts SET balance = balance - 1 WHERE id = $1", from);
        client.query(
            "UPDATE accounts SET balance = balance + 1 WHERE id = $1", from + ACCOUNTS / 2);
        client.query("COMMIT");
        if (survives) {
          longestNanos = Math.max(longestNanos, world.nanos() - since);
          lastSuccessNanos.put(gateway.id(), world.nanos());
        }
        since = world.nanos();
      } catch (SqlException e) {
        if (!survives) {
          return;
        }
        // Locks go with a lease that is lost, so two transfers may then hold one row each.
        assertThat(e.state().code()).as(e.message()).isIn("40001", "40P01");
        client.query("ROLLBACK");
      }
    }
  }

  @Test
  void aReadOfThePastStaysInItsZoneUnlessThatReplicaIsGone() {
    play(
        3,
        NodeSettings.DEFAULT,
        () -> {
          configure("RANGE default", "lease_preferences = '[[+zone=a]]'");
          RangeDescriptor range = check.leases().getLast().descriptor();
          List<SimulatedMachine> zone = machines.subList(4, 6);
          int holder = range.replicaOn(zone.getFirst().id()).isPresent() ? 0 : 1;
          SimulatedMachine near = zone.get(holder);
          SimulatedClient reader = world.connect(zone.get(1 - holder), "reader");
          world.sleep(Duration.ofSeconds(5));
          reader.query("BEGIN AS OF SYSTEM TIME '-4s'");
          String read = "SELECT balance FROM accounts WHERE id = 5";
          reader.query(read);

          long served = node(near).store().followerReads();
          long since = world.nanos();
          assertThat(reader.query(read.replace('5', '6')).rows()).containsExactly(List.of("0"));
          assertThat(Duration.ofNanos(world.nanos() - since)).isLessThan(BETWEEN_ZONES.delayMin());
          assertThat(node(near).store().followerReads()).isEqualTo(served + 1);

          world.cluster().network().isolate(near.id());
          since = world.nanos();
          assertThat(reader.query(read.replace('5', '7')).rows()).containsExactly(List.of("0"));
          assertThat(Duration.ofNanos(world.nanos() - since)).isLessThan(Duration.ofSeconds(1));
          since = world.nanos();
          assertThat(reader.query(read.replace('5', '8')).rows()).containsExactly(List.of("0"));
          assertThat(Duration.ofNanos(world.nanos() - since)).isLessThan(Duration.ofMillis(50));
        });
  }

  @Test
  void aTableKeepsItsHistoryForItsOwnTime() {
    play(
        6,
        NodeSettings.DEFAULT
            .withMvcc(MvccSettings.DEFAULT.withGcInterval(Duration.ofSeconds(1)))
            .withSnapshotLease(Duration.ofSeconds(1)),
        () -> {
          admin.query("CREATE TABLE brief AS SELECT 0 AS balance");
          configure("TABLE brief", "gc.ttlseconds = 1");
          String before = admin.query("SELECT now()::text").rows().getFirst().getFirst();
          world.sleep(Duration.ofMillis(10));
          admin.query("UPDATE brief SET balance = 1");
          admin.query("UPDATE accounts SET balance = 1 WHERE id = 1");
          world.sleep(Duration.ofSeconds(5));
          String past = " AS OF SYSTEM TIME '" + before + "'";
          assertThat(admin.query("SELECT max(balance) FROM accounts" + past).rows())
              .containsExactly(List.of("0"));
          assertThatThrownBy(() -> admin.query("SELECT balance FROM brief" + past))
              .isInstanceOfSatisfying(
                  SqlException.class, e -> assertThat(e.state().code()).isEqualTo("72000"));
        });
  }

  @Test
  void aDrainingNodeLosesItsLeasesAndAFullOneItsReplicas() {
    play(
        4,
        NodeSettings.DEFAULT,
        () -> {
          configure("RANGE default", "lease_preferences = '[[+zone=a]]'");
          SimulatedMachine draining = world.cluster().oracle();
          SimulatedMachine full = machines.get(2);
          node(draining).condition().setDraining(true);
          node(full).condition().setFull(true);
          await(() ->
              check.leases().stream()
                  .allMatch(lease ->
                      !draining.id().equals(lease.leader())
                          && lease.descriptor().replicaOn(full.id()).isEmpty()));
          assertThat(draining.replicas()).isNotEmpty();
          assertThat(
                  admin
                      .query(
                          "SELECT DISTINCT violation FROM"
                              + " massif_internal.massif_placement_violations")
                      .rows())
              .containsExactly(List.of("lease_preference"));
          assertThat(
                  machines.stream()
                      .mapToDouble(it ->
                          node(it).services().metrics().values().sum("massif_placement_violations"))
                      .sum())
              .isPositive();
          node(draining).condition().setDraining(false);
          await(() -> check.violation() == null);
        });
  }

  @Test
  @Tag("long")
  @Tag("zones")
  void aSkewedLoadEvensOutAndThenNothingMoves() {
    NodeSettings settings =
        NodeSettings.DEFAULT
            .withDefault(LoadSettings.SPLIT_LOAD, 40L)
            .withDefault(Thresholds.LOAD_PATIENCE, Duration.ofSeconds(2));
    play(
        5,
        settings,
        () -> {
          Stream.of(machines, machines)
              .flatMap(List::stream)
              .forEach(machine -> world.spawn("reader", () -> read(machine)));
          world.sleep(Duration.ofSeconds(2));
          assertThat(peakOverMean()).isGreaterThan(5);
          String layout;
          int periods = 0;
          do {
            assertThat(++periods).isLessThan(8);
            layout = check.layout();
            world.sleep(Duration.ofSeconds(25));
          } while (!layout.equals(check.layout()));
          assertThat(peakOverMean()).isLessThan(1.5);
          assertThat(check.violation()).isNull();
        });
  }

  private void read(SimulatedMachine gateway) {
    SimulatedClient client = world.connect(gateway, "reader " + gateway.id());
    SeededRandom random = new SeededRandom(++readers);
    for (long due = world.nanos(); !over; due += Duration.ofMillis(25).toNanos()) {
      world.sleep(Duration.ofNanos(Math.max(0, due - world.nanos())));
      long id = 1L + random.nextInt(random.chance(0.9) ? 100 : 1000);
      client.query("SELECT balance FROM accounts WHERE id = $1", id);
    }
  }

  private double peakOverMean() {
    var loads =
        machines.stream()
            .mapToDouble(machine ->
                machine.replicas().stream()
                    .filter(ReplicaStatus::isLeaseholder)
                    .mapToDouble(it -> it.load().requests())
                    .sum())
            .summaryStatistics();
    return loads.getMax() / loads.getAverage();
  }

  @Test
  void smallRangesAreMergedButNotAcrossZoneConfigurations() {
    play(
        7,
        NodeSettings.DEFAULT.withSplitCheckInterval(Duration.ofMillis(500)),
        () -> {
          await(() -> check.violation() == null);
          int before = check.leases().size();
          configure("TABLE accounts", "gc.ttlseconds = 600");
          assertThat(check.leases()).hasSize(before + 2);
          long merges = merges();
          world.sleep(Duration.ofSeconds(3));
          assertThat(merges()).isEqualTo(merges);
          admin.query("ALTER TABLE accounts CONFIGURE ZONE DISCARD");
          await(() -> merges() > merges);
        });
  }

  private long merges() {
    return machines.stream()
        .mapToLong(it -> node(it).store().activity().count(RaftActivity.Event.MERGE))
        .sum();
  }
}
