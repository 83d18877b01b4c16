package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.rangestore.ReplicaStatus;
import io.massifdb.server.node.NodeSettings;
import io.massifdb.testkit.SimulatedNetwork;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What the transaction of pgbench costs three nodes, counted in virtual time.
@Tag("slow")
class CommitCostTest {
  /// Over slow links a round of consensus takes this long, and all else less than half of it.
  private Duration round = Duration.ofMillis(10);

  private final ScriptedCluster world = new ScriptedCluster(3, NodeSettings.DEFAULT);
  private final ThreeSessions s = new ThreeSessions(world);
  private final Map<NodeId, Integer> syncs = new TreeMap<>();
  private final Random random = new Random(1);
  private int committed;
  private int calls;

  /// The node of the clients. Node 0 holds all leases.
  private int gateway;

  /// Clients that keep step never overtake each other, and so meet no newer version.
  private boolean dawdles;

  private boolean stopped;

  /// For each transaction.
  private record Cost(
      double requests, double commands, double rounds, double calls, double leaderSyncs) {}

  /// In the order of `pgbench -i`. The accounts take over 1 MiB.
  private void load(boolean split) {
    s.a.run("CREATE TABLE history (tid int, bid int, aid int, delta int, mtime timestamp)");
    List<String> tables = List.of("tellers", "accounts", "branches");
    for (String table : tables) {
      s.a.run("CREATE TABLE " + table + " (id int NOT NULL, balance int, filler char(1200))");
    }
    s.a.run(
        "INSERT INTO tellers SELECT generate_series(0, 99), 0",
        "INSERT INTO accounts SELECT generate_series(0, 999), 0, repeat('x', 1200)",
        "INSERT INTO branches SELECT generate_series(0, 9), 0");
    for (String table : tables) {
      s.a.run("ALTER TABLE " + table + " ADD PRIMARY KEY (id)");
      if (split) {
        s.a.run("ALTER TABLE " + table + " SPLIT AT VALUES (0)");
      }
    }
    world.sleep(Duration.ofSeconds(15));
    for (SimulatedMachine machine : world.cluster().machines()) {
      machine.disk().beforeSync(() -> syncs.merge(machine.id(), 1, Integer::sum));
    }
  }

  private void transact(ThreeSessions.Client client, int branches) {
    int account = random.nextInt(1_000);
    client.run(
        "BEGIN",
        "UPDATE accounts SET balance = balance + 1 WHERE id = " + account,
        "SELECT balance FROM accounts WHERE id = " + account);
    if (dawdles) {
      world.sleep(Duration.ofMillis(random.nextInt(20)));
    }
    client.run(
        "UPDATE tellers SET balance = balance + 1 WHERE id = " + random.nextInt(100),
        "UPDATE branches SET balance = balance + 1 WHERE id = " + random.nextInt(branches),
        "INSERT INTO history VALUES (1, 1, 1, 1, CURRENT_TIMESTAMP)",
        "END");
    committed++;
  }

  private Stream<ReplicaStatus> leasesOfTables(SimulatedMachine machine) {
    return machine.replicas().stream()
        .filter(it ->
            it.isLeaseholder() && it.descriptor().span().start().compareTo(Keys.TABLES_START) >= 0);
  }

  private long sum(ToLongFunction<ReplicaStatus> count) {
    return world.cluster().machines().stream().flatMap(this::leasesOfTables).mapToLong(count).sum();
  }

  private Cost measure(int clients, int branches) {
    NodeId home = world.cluster().machines().getFirst().id();
    for (SimulatedMachine machine : world.cluster().machines()) {
      machine.replicas().stream()
          .filter(ReplicaStatus::isLeaseholder)
          .forEach(it -> machine.transfer(it.descriptor(), home));
    }
    for (int i = 0; i < clients; i++) {
      ThreeSessions.Client client = s.another(gateway);
      world.spawn(
          "teller",
          () -> {
            while (!stopped) {
              transact(client, branches);
            }
          });
    }
    await(100);
    syncs.clear();
    world
        .cluster()
        .network()
        .setListener((_, channel, _) -> {
          if (channel == Transport.Channel.KV || channel == Transport.Channel.ORACLE) {
            calls++;
          }
        });
    long requests = sum(ReplicaStatus::batches);
    long commands = sum(ReplicaStatus::appliedIndex);
    long nanos = world.nanos();
    // After some seconds the leases would follow the clients.
    double count = await(gateway == 0 && round.toMillis() <= 10 ? 600 : 200);
    Cost cost =
        new Cost(
            (sum(ReplicaStatus::batches) - requests) / count,
            (sum(ReplicaStatus::appliedIndex) - commands) / count,
            (world.nanos() - nanos) / count / round.toNanos(),
            calls / count,
            syncs.get(home) / count);
    stopped = true;
    System.out.println(cost + " " + syncs);
    return cost;
  }

  private double rounds(int clients, int branches) {
    world
        .cluster()
        .network()
        .setUsual(new SimulatedNetwork.Link(round.dividedBy(2), round.dividedBy(2), 0, 0));
    return measure(clients, branches).rounds;
  }

  private int await(int transactions) {
    int before = committed;
    while (committed < before + transactions) {
      world.sleep(Duration.ofMillis(1));
    }
    return committed - before;
  }

  /// Transactions under way at the ends of the count make up to a hundredth of it.
  private static Percentage edges() {
    return Percentage.withPercentage(1);
  }

  @Test
  void inOneRangeItIsOneCommand() {
    s.play(() -> {
      load(false);
      Cost cost = measure(1, 10);
      assertThat(cost.requests).isBetween(1.0, 5.0);
      assertThat(cost.commands).isCloseTo(1, edges());
      assertThat(Collections.min(syncs.values()))
          .as("syncs of the spare follower")
          .isLessThan(Collections.max(syncs.values()) * 2 / 3);
    });
  }

  @Test
  void inFourRangesTheCleanUpCostsNoCommand() {
    s.play(() -> {
      load(true);
      assertThat(measure(8, 10).commands).isCloseTo(4, edges());
    });
  }

  @Test
  void theClientIsAnsweredAfterOneRound() {
    s.play(() -> {
      load(true);
      assertThat(rounds(1, 10)).isBetween(1.0, 1.5);
    });
  }

  /// A clean-up with a command of its own would hold the row up for a second round.
  @ParameterizedTest
  @ValueSource(ints = {10, 60})
  void aRowThatAllWantPassesOnAfterOneRound(int millis) {
    round = Duration.ofMillis(millis);
    s.play(() -> {
      load(true);
      assertThat(rounds(8, 1)).isBetween(1.0, 1.5);
    });
  }

  /// The upkeep of the cluster adds a few syncs.
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void thePartsOfACommitShareOneSync(int node) {
    gateway = node;
    s.play(() -> {
      load(true);
      assertThat(measure(1, 10).leaderSyncs).isBetween(0.99, 1.05);
    });
  }

  /// The leaseholder gets the four parts in one call, and announces and cleans up by itself.
  @Test
  void anotherGatewayMakesFourCallsInFourRangesToo() {
    gateway = 1;
    s.play(() -> {
      load(true);
      assertThat(measure(1, 10).calls).isBetween(3.9, 4.5);
    });
  }

  /// They are three locking reads and the commit, although many snapshots have to move.
  @Test
  void anotherGatewayMakesFourCalls() {
    gateway = 1;
    dawdles = true;
    s.play(() -> {
      load(false);
      assertThat(measure(8, 3).calls).isBetween(3.9, 4.2);
    });
  }
}
