package io.massifdb.simulation;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.massifdb.cluster.metrics.MetricValues;
import io.massifdb.expression.SqlException;
import io.massifdb.server.node.Node;
import io.massifdb.simulation.workload.Connection.Call;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The metrics move by what happened, and tell the truth while nodes are away.
class MetricsTest {
  private final ScriptedCluster world = new ScriptedCluster();
  private final SimulatedCluster cluster = world.cluster();
  private SimulatedMachine gateway;
  private List<SimulatedMachine> others;
  private SimulatedClient client;

  @Test
  void throughWorkAndFailures() {
    world.play(() -> {
      gateway = cluster.machines().getLast();
      others = cluster.machines().stream().filter(it -> it != gateway).toList();
      client = world.connect(gateway, "client");
      client.query("CREATE TABLE t (id int PRIMARY KEY, v int)");
      statementsAndTransactionsAreCounted();
      anImplicitCommitIsPartOfItsStatement();
      aBlockedStatementWaitsForALock();
      eachRangeIsCountedOnce();
      aDeadNodeShows();
      aSnapshotBringsItBack();
      aNodeWithoutQuorumStillReports();
    });
  }

  private void statementsAndTransactionsAreCounted() {
    double proposals = total("massif_raft_proposal_seconds_count");
    MetricValues before = own();
    client.query("INSERT INTO t VALUES (1, 0)");
    assertThatThrownBy(() -> client.query("INSERT INTO t VALUES (1, 0)"))
        .isInstanceOf(SqlException.class);
    client.query("BEGIN");
    client.query("INSERT INTO t VALUES (2, 0)");
    client.query("ROLLBACK");

    assertThat(since(before, "massif_sql_statements_total", "outcome", "ok")).isEqualTo(4);
    assertThat(since(before, "massif_sql_statements_total", "outcome", "error")).isEqualTo(1);
    assertThat(since(before, "massif_transactions_total", "outcome", "commit")).isEqualTo(1);
    assertThat(since(before, "massif_transactions_total", "outcome", "rollback")).isEqualTo(2);
    assertThat(own().sum("massif_sql_errors_total", "sqlstate", "23505")).isEqualTo(1);
    String latency = "massif_sql_statement_seconds";
    assertThat(own().buckets(latency).minus(before.buckets(latency)).count()).isEqualTo(5);
    assertThat(total("massif_raft_proposal_seconds_count")).isGreaterThan(proposals);
    assertThat(total("massif_raft_log_sync_seconds_count")).isPositive();
  }

  private void anImplicitCommitIsPartOfItsStatement() {
    String seconds = "massif_sql_statement_seconds_sum";
    MetricValues before = own();
    String insert = "INSERT INTO t VALUES ($1, 0)";
    client.pipeline(List.of(Call.of(insert, 3), Call.of(insert, 4)));
    assertThat(since(before, "massif_sql_statements_total", "outcome", "ok")).isEqualTo(2);
    assertThat(since(before, "massif_sql_wait_seconds_total", "wait", "consensus"))
        .isPositive()
        .isLessThanOrEqualTo(own().sum(seconds) - before.sum(seconds) + 1e-9);
  }

  private void aBlockedStatementWaitsForALock() {
    SimulatedClient holder = world.connect(others.getFirst(), "holder");
    holder.query("BEGIN");
    holder.query("SELECT v FROM t WHERE id = 1 FOR UPDATE");
    world.spawn(
        "release",
        () -> {
          world.sleep(Duration.ofSeconds(3));
          holder.query("COMMIT");
        });
    MetricValues before = own();
    client.query("UPDATE t SET v = v + 1 WHERE id = 1");
    assertThat(since(before, "massif_sql_wait_seconds_total", "wait", "lock"))
        .isCloseTo(3, within(0.5));
  }

  private void eachRangeIsCountedOnce() {
    double splits = total("massif_range_splits_total");
    client.query("ALTER TABLE t SPLIT AT VALUES (100), (200)");
    world.sleep(Duration.ofSeconds(5));

    assertThat(total("massif_range_splits_total")).isGreaterThanOrEqualTo(splits + 6);
    assertThat(total("massif_ranges"))
        .isEqualTo(number("SELECT count(*) FROM massif_internal.massif_ranges"))
        .isEqualTo(total("massif_raft_leaders"))
        .isEqualTo(total("massif_replicas") / 3);
    assertThat(total("massif_ranges_under_replicated")).isZero();
    assertThat(total("massif_healthy")).isEqualTo(cluster.machines().size());
  }

  private void aDeadNodeShows() {
    SimulatedMachine dead = others.getFirst();
    double replicas = dead.replicas().size();
    dead.crash();
    world.sleep(Duration.ofSeconds(8));

    assertThat(own().sum("massif_peers_down")).isEqualTo(1);
    assertThat(total("massif_ranges_under_replicated")).isEqualTo(replicas);
    assertThat(total("massif_ranges_unavailable")).isZero();
    assertThat(
            number(
                "SELECT node_id FROM massif_internal.massif_metrics WHERE (name, value) = ('up',"
                    + " 0)"))
        .isEqualTo(dead.id().value());
    assertThat(node().clusterMetrics().gather("massif_healthy").get(dead.id()))
        .isEqualTo(Optional.empty());
  }

  /// The dead node misses more writes than the log keeps.
  private void aSnapshotBringsItBack() {
    client.query("CREATE TABLE wide (id int PRIMARY KEY, v text)");
    for (int i = 0; i < 100; i++) {
      client.query("INSERT INTO wide VALUES (" + i + ", repeat('x', 10000))");
    }
    world.sleep(Duration.ofSeconds(5));
    others.getFirst().start(false);
    world.sleep(Duration.ofSeconds(20));

    assertThat(total("massif_snapshots_installed_total")).isPositive();
    assertThat(total("massif_snapshots_sent_total")).isPositive();
    assertThat(total("massif_snapshots_pending")).isZero();
    assertThat(total("massif_ranges_under_replicated")).isZero();
  }

  private void aNodeWithoutQuorumStillReports() {
    others.stream().filter(SimulatedMachine::isRunning).forEach(SimulatedMachine::crash);
    world.sleep(Duration.ofSeconds(20));

    MetricValues values = own();
    assertThat(values.sum("massif_healthy")).isZero();
    assertThat(values.sum("massif_leases")).isZero();
    assertThat(values.sum("massif_ranges_unavailable")).isEqualTo(gateway.replicas().size());
    assertThat(values.sum("massif_ranges_under_replicated")).isZero();
  }

  private Node node() {
    return requireNonNull(requireNonNull(gateway.sql()).node());
  }

  private MetricValues own() {
    return node().services().metrics().values();
  }

  private double since(MetricValues before, String name, String label, String value) {
    return own().sum(name, label, value) - before.sum(name, label, value);
  }

  private double total(String name) {
    return number(
        "SELECT sum(value) FROM massif_internal.massif_metrics WHERE name = '" + name + "'");
  }

  private double number(String query) {
    return Double.parseDouble(client.query(query).rows().getFirst().getFirst());
  }
}
