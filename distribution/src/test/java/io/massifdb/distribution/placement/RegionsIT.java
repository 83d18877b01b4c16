package io.massifdb.distribution.placement;

import static io.massifdb.testkit.Await.await;
import static java.time.Duration.ofSeconds;
import static java.time.temporal.ChronoUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.io.CleanupMode.ON_SUCCESS;

import io.massifdb.distribution.harness.Client;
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
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Measures statements from three regions, and the loss of one. Each zone is a region, and the
/// oracle is in region a. `benchmarks/src/main/sh/regions.sh` publishes the report.
///
/// `-Dmassif.regions.seconds` is the length of the warm-up, and again of the measurement.
@Tag("long")
@Tag("zones")
class RegionsIT {
  private static final String LENGTH = "-T" + Integer.getInteger("massif.regions.seconds", 40);

  /// The table `in_REGION` has its leases in that region.
  private static final List<String> TABLES = List.of("in_a", "in_b");

  /// Each client has its own rows, so that none waits for a lock.
  private static final String OWN_ROW =
      "\\set id :node * 1000 + :client_id * 100 + random(1, 50)\n";

  private static final String STALE = " AS OF SYSTEM TIME follower_read_timestamp()";

  private record Kind(String name, String script) {}

  private static final List<Kind> KINDS =
      List.of(
          new Kind("read by key", "SELECT visits FROM $table WHERE id = :id;"),
          new Kind("update by key", "UPDATE $table SET visits = visits + 1 WHERE id = :id;"),
          new Kind(
              "transfer in a block",
              """
              BEGIN;
              UPDATE $table SET balance = balance - 1 WHERE id = :id;
              UPDATE $table SET balance = balance + 1 WHERE id = :id + 50;
              COMMIT;
              """),
          new Kind("stale read", "SELECT visits FROM $table" + STALE + " WHERE id = :id;"));

  @TempDir(cleanup = ON_SUCCESS)
  Path directory;

  private Zones zones;
  private Report report;

  @Test
  void noStatementFailsWhenARegionIsLost() throws Exception {
    zones = new Zones(directory);
    Duration roundTrip = zones.found(8, zone -> zone);
    report = new Report("regions");
    report.say(
        "A round trip between regions takes %d ms. The oracle is in region a."
            .formatted(roundTrip.toMillis()));
    makeTables();
    finish(startMix(Zones.NAMES, TABLES, LENGTH, 8));
    reportLatencies(finish(startMix(Zones.NAMES, TABLES, LENGTH, 1)));

    report.say(
        "The longest pause is that of any statement in the other two regions."
            + " The medians are those in region c, from five seconds after the loss.");
    List<String> titles = new ArrayList<>(List.of("the lost region has", "longest pause, s"));
    KINDS.forEach(kind -> titles.add(kind.name() + ", ms"));
    report.header(titles.toArray(String[]::new));
    loseRegion("a", "in_b", "the oracle");
    loseRegion("b", "in_b", "the leases");
    loseRegion("a", "in_a", "both");
    for (String table : TABLES) {
      assertThat(zones.ask("SELECT sum(balance) FROM " + table)).isEqualTo("0");
    }
    report.attachLogs(zones.cluster());
  }

  @AfterEach
  void end() {
    if (zones != null) {
      zones.close();
    }
  }

  private void makeTables() throws Exception {
    zones.ask("ALTER RANGE default CONFIGURE ZONE USING lease_preferences = '[[+region=a]]'");
    for (String table : TABLES) {
      zones.ask(
          "CREATE TABLE %s (id INT PRIMARY KEY, visits INT NOT NULL, balance INT NOT NULL)"
              .formatted(table),
          "INSERT INTO " + table + " SELECT generate_series(1, 7000), 0, 0",
          "ALTER TABLE %s CONFIGURE ZONE USING lease_preferences = '[[+region=%s]]'"
              .formatted(table, regionOf(table)));
    }
    zones.awaitConformance();
    // A stale read goes back some seconds, and must find the rows there.
    awaitGateways("7000", "SELECT count(*) FROM in_b" + STALE);
  }

  private static String regionOf(String table) {
    return table.substring("in_".length());
  }

  private static int gatewayOf(String region) {
    return Zones.nodesOf(region).getLast();
  }

  private void awaitGateways(String answer, String... queries) {
    for (String region : Zones.NAMES) {
      Client client = zones.cluster().clientBeside(gatewayOf(region));
      await("region " + region + " is served")
          .pollInterval(ofSeconds(1))
          .untilAsserted(() -> assertThat(client.ask(queries)).isEqualTo(answer));
    }
  }

  /// Starts a pgbench in each region, which mixes all kinds of statements on the tables.
  private List<Pgbench> startMix(
      List<String> regions, List<String> tables, String length, int connections)
      throws IOException {
    List<String> scripts = new ArrayList<>();
    for (String table : tables) {
      KINDS.forEach(kind -> scripts.add(OWN_ROW + kind.script().replace("$table", table)));
    }
    List<Pgbench> clients = new ArrayList<>();
    for (String region : regions) {
      clients.add(
          zones.startClient(
              gatewayOf(region), scripts, length, "-c" + connections, "--max-tries=100"));
    }
    return clients;
  }

  /// Returns the transactions of each client, none of which may have failed.
  private static List<List<Transaction>> finish(List<Pgbench> clients) throws Exception {
    List<List<Transaction>> logs = new ArrayList<>();
    for (Pgbench client : clients) {
      assertThat(client.await().succeeded()).contains("number of failed transactions: 0 ");
      logs.add(client.transactions());
    }
    return logs;
  }

  private void reportLatencies(List<List<Transaction>> logs) {
    report.header("leases in", "median (95th percentile) in ms", "from a", "from b", "from c");
    int script = 0;
    for (String table : TABLES) {
      for (Kind kind : KINDS) {
        List<String> row = new ArrayList<>(List.of(regionOf(table), kind.name()));
        for (List<Transaction> log : logs) {
          row.add(percentile(50, script, log) + " (" + percentile(95, script, log) + ")");
        }
        report.row(row.toArray());
        script++;
      }
    }
  }

  /// The clients in the other two regions use the one table.
  private void loseRegion(String region, String table, String what) throws Exception {
    // A region that was cut off needs some seconds to connect again, which must not count as a
    // pause of the next loss.
    awaitGateways(
        "",
        "UPDATE in_a SET visits = visits + 1 WHERE id = 1",
        "UPDATE in_b SET visits = visits + 1 WHERE id = 1");
    zones.awaitConformance();
    List<String> others = Zones.NAMES.stream().filter(it -> !it.equals(region)).toList();
    List<Pgbench> clients = startMix(others, List.of(table), "-T13", 4);
    Thread.sleep(ofSeconds(3));
    Instant lostAt = Instant.now().truncatedTo(SECONDS);
    List<List<Transaction>> logs;
    try (Fault _ = zones.cut(region)) {
      logs = finish(clients);
    }
    Duration longest =
        logs.stream()
            .flatMap(log -> since(lostAt, log).stream())
            .map(Transaction::took)
            .max(Duration::compareTo)
            .orElseThrow();
    List<Object> row = new ArrayList<>(List.of(what, longest));
    List<Transaction> afterwards = since(lostAt.plusSeconds(6), logs.getLast());
    for (int script = 0; script < KINDS.size(); script++) {
      row.add(percentile(50, script, afterwards));
    }
    report.row(row.toArray());
  }

  private static List<Transaction> since(Instant time, List<Transaction> log) {
    return log.stream().filter(it -> !it.end().isBefore(time)).toList();
  }

  /// The time of a script by the nearest rank, in milliseconds.
  private static String percentile(int percent, int script, List<Transaction> log) {
    long[] nanos =
        log.stream()
            .filter(it -> it.script() == script)
            .mapToLong(it -> it.took().toNanos())
            .sorted()
            .toArray();
    int rank = Math.ceilDiv(nanos.length * percent, 100);
    return rank == 0 ? "none" : String.format(Locale.ROOT, "%.1f", nanos[rank - 1] / 1e6);
  }
}
