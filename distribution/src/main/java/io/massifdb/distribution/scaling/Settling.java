package io.massifdb.distribution.scaling;

import io.massifdb.benchmarks.tpcc.Layout;
import io.massifdb.simulation.MeteredCluster;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/// Runs the terminals slowly until the allocator has placed the ranges.
final class Settling {
  /// The allocator needs tens of seconds, which would take too long to simulate at the full rate.
  /// So it settles at this part of the rate, with its thresholds lowered in proportion.
  private static final int PART = 50;

  private static final List<String> THRESHOLDS =
      List.of("allocator.load_threshold", "range.split_load");

  private static final Duration POLL = Duration.ofSeconds(3);

  /// Longer than the allocator's patience and a round.
  private static final Duration REST = Duration.ofSeconds(15);

  /// The allocator may not look at an idle cluster for 15 s.
  private static final Duration LEAST = Duration.ofSeconds(30);

  /// @param lastMove when the last replica or lease moved
  /// @param isAtRest whether nothing has moved for a while since
  record Result(Terminals.Done done, Duration lastMove, boolean isAtRest) {}

  private final MeteredCluster cluster;
  private final Experiment experiment;
  private final Connection admin;
  private final Terminals terminals;

  Settling(MeteredCluster cluster, Experiment experiment, Connection admin, Terminals terminals) {
    this.cluster = cluster;
    this.experiment = experiment;
    this.admin = admin;
    this.terminals = terminals;
  }

  Result run(int warehouses) throws SQLException, ExecutionException, InterruptedException {
    lowerThresholds();
    AtomicBoolean goesOn = new AtomicBoolean(true);
    Terminals.Shift shift = terminals.start((double) experiment.rate() / PART, _ -> goesOn.get());
    long begun = cluster.nanos();
    Duration lastMove = Duration.ZERO;
    Duration passed = Duration.ZERO;
    boolean isAtRest = false;
    List<?> layout = layout();
    while (!isAtRest && passed.compareTo(experiment.settlingMax()) < 0 && !shift.hasFailed()) {
      if (experiment.routes()) {
        route(warehouses);
      }
      cluster.sleep(POLL);
      passed = Duration.ofNanos(cluster.nanos() - begun);
      List<?> now = layout();
      lastMove = now.equals(layout) ? lastMove : passed;
      layout = now;
      isAtRest = passed.compareTo(LEAST) >= 0 && passed.minus(lastMove).compareTo(REST) >= 0;
    }
    goesOn.set(false);
    Result result = new Result(shift.await(), lastMove, isAtRest);
    try (Statement statement = admin.createStatement()) {
      for (String setting : THRESHOLDS) {
        statement.execute("RESET CLUSTER SETTING " + setting);
      }
    }
    return result;
  }

  private void lowerThresholds() throws SQLException {
    try (Statement statement = admin.createStatement()) {
      for (String setting : THRESHOLDS) {
        long usual;
        try (ResultSet shown = statement.executeQuery("SHOW CLUSTER SETTING " + setting)) {
          shown.next();
          usual = Long.parseLong(shown.getString(1));
        }
        statement.execute("SET CLUSTER SETTING " + setting + " = " + usual / PART);
      }
      // The allocator weighs the oracle by this limit. Keeping to it would make each draw wait
      // long.
      statement.execute("SET CLUSTER SETTING oracle.combine_draws = 'off'");
      statement.execute(
          "SET CLUSTER SETTING oracle.calls_max = "
              + Math.max(Experiment.CALLS_MIN, experiment.oracleCallsMax() / PART));
    }
  }

  /// The replicas and leases of each node.
  private List<?> layout() {
    return cluster.counters().stream()
        .map(node -> List.of(node.requests().keySet(), node.leases()))
        .toList();
  }

  /// Asks for each warehouse's node, as MassifDB's driver does every few seconds.
  private void route(int warehouses) throws SQLException {
    try (PreparedStatement query =
        admin.prepareStatement("SELECT node_id FROM massif_tenant_node(?, ?)")) {
      query.setString(1, Layout.TENANT_GROUP);
      for (int warehouse = 1; warehouse <= warehouses; warehouse++) {
        query.setString(2, Integer.toString(warehouse));
        try (ResultSet found = query.executeQuery()) {
          int id = found.next() ? found.getInt(1) : 0;
          if (id > 0) {
            terminals.send(warehouse, id - 1);
          }
        }
      }
    }
  }
}
