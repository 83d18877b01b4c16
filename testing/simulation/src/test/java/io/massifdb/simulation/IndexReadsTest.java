package io.massifdb.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.expression.SqlException;
import io.massifdb.rangestore.ReplicaStatus;
import io.massifdb.server.node.NodeSettings;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Reads by a secondary index: how many calls they take, and that they see what they must.
class IndexReadsTest {
  /// The allocator would take leases away from where the test puts them.
  private final ScriptedCluster world =
      new ScriptedCluster(
          3,
          NodeSettings.DEFAULT.withAllocator(
              NodeSettings.DEFAULT.allocator().withInterval(Duration.ofHours(1))));

  private final SimulatedCluster cluster = world.cluster();
  private SimulatedMachine gateway;
  private SimulatedMachine third;
  private SimulatedClient client;
  private SimulatedClient other;

  @Test
  void entriesAndRows() {
    world.play(() -> {
      setUp();
      oneCallWhereOneNodeLeadsBoth();
      ownWritesAreSeen();
      theRowIsValidatedAtTheCommit();
      anOlderSnapshotKeepsItsRow();
      privilegesAreChecked();
      rowsElsewhereTakeOneMoreRound();
    });
  }

  private void setUp() {
    SimulatedMachine oracle = cluster.oracle();
    List<SimulatedMachine> rest = cluster.machines().stream().filter(it -> it != oracle).toList();
    gateway = rest.get(0);
    third = rest.get(1);
    client = world.connect(gateway, "client");
    other = world.connect(third, "other");
    client.query("CREATE TABLE t (id int PRIMARY KEY, name text UNIQUE, k int, v int)");
    client.query("CREATE INDEX by_k ON t (k)");
    client.query("INSERT INTO t SELECT i, 'n' || i, i % 100, i FROM generate_series(1, 300) i");
    client.query("ALTER TABLE t SPLIT AT VALUES (100), (200), (1000)");
    client.query("ANALYZE t");
    world.sleep(Duration.ofSeconds(2));
    leases().forEach(lease -> moveTo(lease, oracle));
  }

  private List<ReplicaStatus> leases() {
    return cluster.machines().stream()
        .flatMap(machine -> machine.replicas().stream())
        .filter(ReplicaStatus::isLeaseholder)
        .sorted(Comparator.comparing(lease -> lease.descriptor().span().start()))
        .toList();
  }

  private void moveTo(ReplicaStatus lease, SimulatedMachine target) {
    cluster.machines().forEach(machine -> machine.transfer(lease.descriptor(), target.id()));
    world.sleep(Duration.ofMillis(200));
  }

  private void oneCallWhereOneNodeLeadsBoth() {
    assertThat(callsOf("SELECT v FROM t WHERE name = 'n7'", "7")).isOne();
    assertThat(callsOf("SELECT v FROM t WHERE name = 'none'", "")).isOne();
    assertThat(callsOf("SELECT v FROM t WHERE name IN ('n7', 'n207')", "207 7")).isOne();
    assertThat(callsOf("SELECT v FROM t WHERE k = 7", "7 107 207")).isOne();
    assertThat(callsOf("SELECT v FROM t WHERE k = 7 AND v + 0 > 7", "107 207")).isOne();
    assertThat(callsOf("SELECT v FROM t ORDER BY k DESC LIMIT 2", "299 199")).isOne();
    assertThat(callsOf("SELECT v FROM t WHERE id BETWEEN 3 AND 5", "3 4 5")).isOne();
  }

  private void ownWritesAreSeen() {
    client.query("BEGIN");
    client.query("UPDATE t SET v = -1 WHERE id = 107");
    client.query("DELETE FROM t WHERE id = 207");
    client.query("INSERT INTO t VALUES (407, 'n407', 7, 407)");
    assertThat(read("SELECT v FROM t WHERE k = 7")).isEqualTo("7 -1 407");
    assertThat(read("SELECT v FROM t WHERE name = 'n107'")).isEqualTo("-1");
    assertThat(read("SELECT v FROM t WHERE name = 'n207'")).isEmpty();
    client.query("ROLLBACK");
  }

  /// Write skew over a column that no index has.
  private void theRowIsValidatedAtTheCommit() {
    client.query("BEGIN");
    assertThat(read("SELECT v FROM t WHERE name = 'n8'")).isEqualTo("8");
    other.query("UPDATE t SET v = (SELECT v FROM t WHERE id = 9) WHERE id = 8");
    client.query("UPDATE t SET v = 8 WHERE id = 9");
    assertThatThrownBy(() -> client.query("COMMIT")).satisfies(e -> hasState(e, "40001"));
  }

  private void anOlderSnapshotKeepsItsRow() {
    for (String level : List.of("REPEATABLE READ", "READ COMMITTED")) {
      other.query("UPDATE t SET v = 1 WHERE id = 10");
      client.query("BEGIN ISOLATION LEVEL " + level);
      assertThat(read("SELECT v FROM t WHERE name = 'n10'")).isEqualTo("1");
      other.query("UPDATE t SET v = 2 WHERE id = 10");
      String expected = level.equals("READ COMMITTED") ? "2" : "1";
      assertThat(read("SELECT v FROM t WHERE id = 10")).isEqualTo(expected);
      assertThat(read("SELECT v FROM t WHERE name = 'n10'")).isEqualTo(expected);
      client.query("COMMIT");
    }
  }

  private void privilegesAreChecked() {
    other.query("CREATE ROLE stranger");
    other.query("SET ROLE stranger");
    assertThatThrownBy(() -> other.query("SELECT v FROM t WHERE name = 'n7'"))
        .satisfies(e -> hasState(e, "42501"));
    other.query("RESET ROLE");
  }

  private void rowsElsewhereTakeOneMoreRound() {
    List<ReplicaStatus> leases = leases();
    // The last range has the indexes, the one before it the rows from 200 on.
    moveTo(leases.get(leases.size() - 2), third);
    assertThat(callsOf("SELECT v FROM t WHERE name = 'n7'", "7")).isOne();
    assertThat(callsOf("SELECT v FROM t WHERE name = 'n207'", "207")).isEqualTo(2);
    assertThat(callsOf("SELECT v FROM t WHERE k = 7", "7 107 207")).isEqualTo(2);
  }

  private static void hasState(Throwable failure, String code) {
    assertThat(((SqlException) failure).state().code()).isEqualTo(code);
  }

  private String read(String query) {
    return client.query(query).rows().stream()
        .map(row -> row.getFirst())
        .collect(Collectors.joining(" "));
  }

  /// Of the gateway, to ranges and to the oracle. The least of some runs has no upkeep in it.
  private long callsOf(String query, String expected) {
    long least = Long.MAX_VALUE;
    for (int i = 0; i < 5; i++) {
      long before = calls();
      assertThat(read(query)).isEqualTo(expected);
      least = Math.min(least, calls() - before);
    }
    return least;
  }

  private long calls() {
    String name = "massif_node_calls_total ";
    return new String(gateway.sql().node().services().metrics().text(), UTF_8)
        .lines()
        .filter(line -> line.startsWith(name))
        .mapToLong(line -> (long) Double.parseDouble(line.substring(name.length())))
        .sum();
  }
}
