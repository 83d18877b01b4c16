package io.massifdb.distribution.scaling;

import io.massifdb.benchmarks.tpcc.Consistency;
import io.massifdb.benchmarks.tpcc.Population;
import io.massifdb.simulation.MeteredCluster;
import io.massifdb.simulation.NodeCounters;
import java.net.SocketException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;

/// One experiment on one size of cluster: load, let the placement settle, count, and check the
/// data.
final class ScalingRun {
  /// The allocator needs tens of seconds, which would take too long to simulate at the full rate.
  /// So it settles at this part of the rate, with its thresholds lowered in proportion.
  static final int SETTLING_PART = 50;

  private static final List<String> THRESHOLDS =
      List.of("allocator.load_threshold", "range.split_load");

  private static final Duration POLL = Duration.ofSeconds(2);
  private static final int POLLS_MAX = 300;

  /// Ranges fall asleep in this time.
  private static final Duration REST = Duration.ofSeconds(2);

  /// Catalog leases and the allocator's rounds repeat after this time.
  private static final Duration IDLE = Duration.ofSeconds(3);

  private final MeteredCluster cluster;
  private final Experiment experiment;
  private final int nodes;
  private final Connection admin;

  /// Loads the tables and waits until they lie where the layout wants them.
  ScalingRun(MeteredCluster cluster, Experiment experiment, int nodes)
      throws SQLException, SocketException, InterruptedException {
    this.cluster = cluster;
    this.experiment = experiment;
    this.nodes = nodes;
    this.admin = SimulatedSockets.connect(cluster, 0);
    Population.load(admin, experiment.scale(nodes), experiment.layout());
    awaitPlacement();
  }

  /// @throws ExecutionException with the failure of a statement or of the check
  static Measurement of(Experiment experiment, int nodes)
      throws ExecutionException, InterruptedException {
    MeteredCluster cluster = new MeteredCluster(experiment.seed(), nodes, experiment.rangeBytes());
    return cluster.run(() -> new ScalingRun(cluster, experiment, nodes).measure());
  }

  private void awaitPlacement() throws SQLException, InterruptedException {
    String query = "SELECT violation FROM massif_internal.massif_placement_violations";
    for (int polls = 0; !rows(query).isEmpty(); polls++) {
      if (polls == POLLS_MAX) {
        throw new SQLException("ranges do not reach their nodes: " + rows(query));
      }
      cluster.sleep(POLL);
    }
  }

  Measurement measure()
      throws SQLException, SocketException, ExecutionException, InterruptedException {
    Terminals terminals =
        new Terminals(
            cluster, nodes, experiment.scale(nodes), experiment.layout(), experiment.seed());
    settle(terminals);
    long begun = cluster.nanos();
    List<NodeCounters> before = cluster.counters();
    Terminals.Done done = terminals.run(experiment.decks(), experiment.rate());
    Window busy = new Window(before, cluster.counters(), Duration.ofNanos(cluster.nanos() - begun));
    Map<Long, String> names = rangeNames();
    cluster.sleep(REST);
    List<NodeCounters> rested = cluster.counters();
    cluster.sleep(IDLE);
    Window idle = new Window(rested, cluster.counters(), IDLE);
    List<String> violations = Consistency.violations(admin);
    if (!violations.isEmpty()) {
      throw new SQLException(String.join("; ", violations));
    }
    return new Measurement(done, busy, idle, names);
  }

  private void settle(Terminals terminals)
      throws SQLException, ExecutionException, InterruptedException {
    try (Statement statement = admin.createStatement()) {
      for (String setting : THRESHOLDS) {
        long usual = Long.parseLong(rows("SHOW CLUSTER SETTING " + setting).getFirst().getFirst());
        statement.execute("SET CLUSTER SETTING " + setting + " = " + usual / SETTLING_PART);
      }
      var _ = terminals.run(experiment.settlingDecks(), (double) experiment.rate() / SETTLING_PART);
      for (String setting : THRESHOLDS) {
        statement.execute("RESET CLUSTER SETTING " + setting);
      }
    }
  }

  /// Names each range after the table in which it begins, unless it holds items.
  private Map<Long, String> rangeNames() throws SQLException {
    Map<Long, String> names = new HashMap<>();
    for (String query :
        List.of(
            """
            SELECT range_id, CASE range_id WHEN 1 THEN 'system' WHEN 2 THEN 'directory'
              WHEN 3 THEN 'catalog' ELSE coalesce(table_name, 'other tables') END
            FROM massif_internal.massif_ranges
            """,
            "SELECT range_id, 'tpcc_item' FROM massif_ranges_of('tpcc_item')")) {
      rows(query).forEach(row -> names.put(Long.valueOf(row.getFirst()), row.getLast()));
    }
    return names;
  }

  private List<List<String>> rows(String query) throws SQLException {
    List<List<String>> rows = new ArrayList<>();
    try (Statement statement = admin.createStatement();
        ResultSet result = statement.executeQuery(query)) {
      while (result.next()) {
        List<String> row = new ArrayList<>();
        for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
          row.add(result.getString(column));
        }
        rows.add(row);
      }
    }
    return rows;
  }
}
