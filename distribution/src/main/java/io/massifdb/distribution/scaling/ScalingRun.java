package io.massifdb.distribution.scaling;

import io.massifdb.benchmarks.tpcc.Consistency;
import io.massifdb.benchmarks.tpcc.Population;
import io.massifdb.benchmarks.tpcc.Scale;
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
  /// From this size on, the nodes' calls to the oracle exceed [Experiment#oracleCallsMax].
  private static final int COMBINING_NODES = 6;

  /// All nodes know of a new setting after this time.
  private static final Duration SETTING_KNOWN = Duration.ofSeconds(2);

  /// Ranges fall asleep in this time.
  private static final Duration REST = Duration.ofSeconds(2);

  /// Catalog leases and the allocator's rounds repeat after this time.
  private static final Duration IDLE = Duration.ofSeconds(3);

  private final MeteredCluster cluster;
  private final Experiment experiment;
  private final int nodes;
  private final Connection admin;

  /// Loads the tables.
  ScalingRun(MeteredCluster cluster, Experiment experiment, int nodes)
      throws SQLException, SocketException {
    this.cluster = cluster;
    this.experiment = experiment;
    this.nodes = nodes;
    this.admin = SimulatedSockets.connect(cluster, 0);
    Population.load(admin, experiment.scale(nodes), experiment.layout());
  }

  /// @throws ExecutionException with the failure of a statement or of the check
  static Measurement of(Experiment experiment, int nodes)
      throws ExecutionException, InterruptedException {
    MeteredCluster cluster = new MeteredCluster(experiment.seed(), nodes, experiment.rangeBytes());
    return cluster.run(() -> new ScalingRun(cluster, experiment, nodes).measure());
  }

  Measurement measure()
      throws SQLException, SocketException, ExecutionException, InterruptedException {
    Scale scale = experiment.scale(nodes);
    Terminals terminals = new Terminals(cluster, nodes, scale, experiment.seed());
    Settling.Result settled =
        new Settling(cluster, experiment, admin, terminals).run(scale.warehouses());
    warmUp();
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
    return new Measurement(settled, done, busy, idle, names);
  }

  /// Brings about what a longer run at the full rate would, which takes too long to simulate. Each
  /// node learns where all warehouses are, and a large cluster combines its calls to the oracle.
  private void warmUp() throws SQLException, SocketException, InterruptedException {
    try (Statement statement = admin.createStatement()) {
      statement.execute("SET CLUSTER SETTING oracle.calls_max = " + experiment.oracleCallsMax());
      if (nodes >= COMBINING_NODES) {
        statement.execute("SET CLUSTER SETTING oracle.combine_draws = 'on'");
      }
    }
    for (int node = 0; node < nodes; node++) {
      try (Connection connection = SimulatedSockets.connect(cluster, node);
          Statement statement = connection.createStatement()) {
        statement.execute("SELECT count(*) FROM tpcc_warehouse");
      }
    }
    cluster.sleep(SETTING_KNOWN);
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
