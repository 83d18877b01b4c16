package io.massifdb.distribution.placement;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.io.CleanupMode.ON_SUCCESS;

import io.massifdb.distribution.harness.Cluster;
import io.massifdb.distribution.harness.Fault;
import io.massifdb.distribution.harness.Pgbench;
import io.massifdb.distribution.harness.Pgbench.Transaction;
import io.massifdb.distribution.harness.Report;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// A skewed load, and the loss of a zone. The tests share one cluster, so that a zone is lost with
/// the many ranges that the load has made. Each also runs alone.
///
/// `-Dmassif.zones.stall` is the longest that one transfer in a surviving zone may take, in
/// milliseconds and with its retries.
@Tag("long")
@Tag("zones")
@TestMethodOrder(OrderAnnotation.class)
class ZonesIT {
  private static final long STALL_MILLIS_MAX = Long.getLong("massif.zones.stall", 3000);
  private static final Duration REST = ofSeconds(25);
  private static final List<Integer> LOST = Zones.nodesOf("a");

  /// Nine reads in ten go to 2 % of the table.
  private static final String READ =
      """
      \\set id random(1, CASE WHEN random(1, 10) = 1 THEN 10000 ELSE 200 END)
      SELECT v FROM skewed WHERE id = :id;
      """;

  private static final String TRANSFER =
      """
      \\set source random(1, 50)
      \\set target random(51, 100)
      BEGIN;
      UPDATE accounts SET balance = balance - 1 WHERE id = :source;
      UPDATE accounts SET balance = balance + 1 WHERE id = :target;
      INSERT INTO transfers (node, source, target) VALUES (:node, :source, :target);
      COMMIT;
      \\sleep 50 ms
      """;

  @TempDir(cleanup = ON_SUCCESS)
  static Path directory;

  private static Zones zones;
  private static Cluster cluster;
  private static Report report;

  /// This is no `@BeforeAll`, so that a missing tool or right shows as a skip of each test.
  @BeforeEach
  void found() throws Exception {
    if (report == null) {
      end();
      zones = new Zones(directory);
      cluster = zones.cluster();
      Duration roundTrip = zones.found(2, _ -> "eu");
      report = new Report("zones");
      report.say("A round trip between zones takes " + roundTrip.toMillis() + " ms.");
    }
    cluster.start(cluster.nodes().stream().filter(it -> !cluster.node(it).isMeantToRun()).toList());
  }

  @AfterEach
  void endClients() throws IOException {
    if (report != null) {
      zones.closeClients();
      report.attachLogs(cluster);
    }
  }

  @AfterAll
  static void end() {
    if (zones != null) {
      zones.close();
    }
  }

  @Test
  @Order(1)
  void aSkewedLoadEvensOutAndThenNothingMoves() throws Exception {
    // The thresholds are as much lower than the defaults as this load is than a real one.
    zones.ask(
        "CREATE TABLE skewed (id INT PRIMARY KEY, v INT)",
        "INSERT INTO skewed SELECT generate_series(1, 10000), 0",
        "SET CLUSTER SETTING range.split_load = '40'",
        "SET CLUSTER SETTING allocator.load_patience = '2s'");
    try {
      warmUp(READ);
      List<Pgbench> clients = startClients(READ, "-T600", "-c4", "-R120", "-L200");
      Thread.sleep(ofSeconds(3));
      report.say("At first the busiest node has " + peakPercent() + " % of the mean load.");
      awaitEvenLoadAtRest();
      zones.awaitConformance();
      report.say(
          "At rest it has %d %%, and the table has %s ranges."
              .formatted(
                  peakPercent(), zones.ask("SELECT count(*) FROM massif_ranges_of('skewed')")));
      for (Pgbench client : clients) {
        assertThat(client.program().isAlive()).as("%s", client.program().tail()).isTrue();
      }
    } finally {
      zones.closeClients();
      zones.ask(
          "RESET CLUSTER SETTING range.split_load",
          "RESET CLUSTER SETTING allocator.load_patience");
    }
  }

  private void awaitEvenLoadAtRest() throws Exception {
    String query =
        "SELECT range_id, leaseholder, replicas FROM massif_internal.massif_ranges ORDER BY 1";
    String layout = zones.ask(query);
    Instant begun = Instant.now();
    Instant moved = begun;
    report.header("after s", "ranges in all", "the busiest node, % of the mean");
    while (Instant.now().isBefore(moved.plus(REST)) || peakPercent() > 150) {
      assertThat(Instant.now())
          .as("an even load at rest; the report has the moves")
          .isBefore(begun.plusSeconds(300));
      Thread.sleep(ofSeconds(2));
      String now = zones.ask(query);
      if (!now.equals(layout)) {
        layout = now;
        moved = Instant.now();
        report.row(Duration.between(begun, moved), now.lines().count(), peakPercent());
      }
    }
    report.say(
        "Then nothing moved for " + Duration.between(moved, Instant.now()).toSeconds() + " s.");
  }

  /// The busiest node's requests per second, in percent of the mean.
  private int peakPercent() throws Exception {
    return Integer.parseInt(
        zones.ask(
            """
            SELECT coalesce((100 * 6 * max(n) / nullif(sum(n), 0))::int, 0)
            FROM (SELECT sum(requests_per_second) AS n FROM massif_internal.massif_hot_ranges
                  GROUP BY leaseholder) AS nodes
            """));
  }

  @Test
  @Order(2)
  void transfersGoOnWhenAZoneIsCutOff() throws Exception {
    loseZone("cut off", () -> zones.cut("a"));
  }

  @Test
  @Order(3)
  void transfersGoOnWhenAZoneIsKilled() throws Exception {
    loseZone(
        "killed",
        () -> {
          LOST.forEach(cluster::kill);
          return () -> {}; // The accounts are checked without these nodes.
        });
  }

  /// Clients in all zones make transfers. Zone a has the oracle and the accounts' leases.
  private void loseZone(String how, Callable<Fault> loss) throws Exception {
    makeBank();
    warmUp(TRANSFER);
    zones.ask("DELETE FROM transfers", "UPDATE accounts SET balance = 0");
    List<Pgbench> clients = startClients(TRANSFER, "-T10", "--max-tries=100");
    Thread.sleep(ofSeconds(4));
    Instant lostAt = Instant.now();
    List<Transaction> afterwards = new ArrayList<>();
    try (Fault _ = loss.call()) {
      for (Pgbench survivor : clients.subList(LOST.size(), clients.size())) {
        survivor.await().succeeded();
        survivor.transactions().stream()
            .filter(it -> it.end().isAfter(lostAt))
            .forEach(afterwards::add);
      }
    }
    for (Pgbench client : clients) {
      client.await();
    }
    checkBank(clients);
    assertThat(afterwards).isNotEmpty().allMatch(Transaction::succeeded);
    long longest = afterwards.stream().mapToLong(it -> it.took().toMillis()).max().orElseThrow();
    report.say(
        "Zone a was %s. None of %s transfers was lost, and the longest in another zone took %d ms."
            .formatted(how, zones.ask("SELECT count(*) FROM transfers"), longest));
    assertThat(longest).as("the longest transfer, ms").isPositive().isLessThan(STALL_MILLIS_MAX);
  }

  private void makeBank() throws Exception {
    zones.ask(
        "DROP TABLE IF EXISTS accounts, transfers",
        "CREATE TABLE accounts (id INT PRIMARY KEY, balance BIGINT NOT NULL)",
        """
        CREATE TABLE transfers
          (id UUID PRIMARY KEY DEFAULT gen_random_uuid(), node INT, source INT, target INT)
        """,
        "INSERT INTO accounts SELECT generate_series(1, 100), 0",
        "ALTER TABLE accounts SPLIT AT VALUES (51)",
        "ALTER RANGE default CONFIGURE ZONE USING lease_preferences = '[[+zone=a]]'",
        "ALTER TABLE transfers CONFIGURE ZONE USING lease_preferences = '[[+zone=b]]'");
    zones.awaitConformance();
    String oracle =
        zones.ask("SELECT leaseholder FROM massif_internal.massif_ranges WHERE range_id = 1");
    assertThat(zones.ask("SELECT zone FROM massif_internal.massif_nodes WHERE node_id = " + oracle))
        .as("the zone of the oracle")
        .isEqualTo("a");
  }

  /// Each acknowledged transfer is stored, and at most one more for a client that was lost. The
  /// balances follow from the transfers.
  private void checkBank(List<Pgbench> clients) throws Exception {
    for (int node : cluster.nodes()) {
      long acknowledged =
          clients.get(node - 1).transactions().stream().filter(Transaction::succeeded).count();
      assertThat(Long.parseLong(zones.ask("SELECT count(*) FROM transfers WHERE node = " + node)))
          .as("the stored transfers of node %d", node)
          .isBetween(acknowledged, acknowledged + (LOST.contains(node) ? 1 : 0));
      assertThat(acknowledged).as("the acknowledged transfers of node %d", node).isPositive();
    }
    String wrong =
        """
        SELECT count(*) FROM accounts a WHERE balance <>
          (SELECT count(*) FROM transfers WHERE target = a.id)
          - (SELECT count(*) FROM transfers WHERE source = a.id)
        """;
    assertThat(zones.ask(wrong)).as("the wrong balances").isEqualTo("0");
  }

  /// A node's first statements take seconds, which is no stall.
  private void warmUp(String script) throws Exception {
    for (Pgbench client : startClients(script, "-t20", "--max-tries=100")) {
      client.await().succeeded();
    }
  }

  /// Starts one beside each node.
  private List<Pgbench> startClients(String script, String... options) throws IOException {
    List<Pgbench> clients = new ArrayList<>();
    for (int node : cluster.nodes()) {
      clients.add(zones.startClient(node, List.of(script), options));
    }
    return clients;
  }
}
