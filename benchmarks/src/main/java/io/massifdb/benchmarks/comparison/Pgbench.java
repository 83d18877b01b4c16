package io.massifdb.benchmarks.comparison;

import io.massifdb.benchmarks.client.Endpoint;
import io.massifdb.benchmarks.load.TellerLoad;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;

/// The TPC-B-like script that is built into pgbench 15, with prepared statements.
final class Pgbench extends Tool {
  private static final Pattern PROGRESS =
      Pattern.compile("^progress: .* (?<done>[\\d.]+) tps, .* (?<retries>\\d+) retries");

  private final int scale;
  private final String schema;
  private final boolean split;

  /// With `split`, each table of MassifDB gets a range of its own.
  Pgbench(int scale, String schema, boolean split) {
    this.schema = schema;
    this.split = split;
    this.scale = scale;
  }

  @Override
  public String tables() {
    return "pgbench in " + schema;
  }

  @Override
  public void prepare(Endpoint endpoint) throws IOException, InterruptedException, SQLException {
    try (Connection connection = endpoint.connect();
        Statement statement = connection.createStatement()) {
      if (!isPlain()) {
        statement.execute("CREATE SCHEMA IF NOT EXISTS " + schema);
      }
      super.prepare(endpoint);
      if (split) {
        TellerLoad.split(statement, schema + ".pgbench");
      }
    }
  }

  private boolean isPlain() {
    return schema.equals("public");
  }

  @Override
  List<List<String>> loadCommands(Address address) {
    return List.of(command(address, "-i -q -s " + scale));
  }

  @Override
  List<String> runCommand(Address address, int clients, long seconds) {
    return command(address, "-n -M prepared -P 1 --max-tries 0 -c " + clients + " -T " + seconds);
  }

  @Override
  Pattern progress() {
    return PROGRESS;
  }

  private List<String> command(Address address, String options) {
    List<String> command = new ArrayList<>(List.of(("pgbench " + options).split(" ", -1)));
    Collections.addAll(
        command,
        "-h",
        address.host(),
        "-p",
        Integer.toString(address.port()),
        "-U",
        address.user(),
        isPlain()
            ? address.database()
            : "dbname=" + address.database() + " options=-csearch_path=" + schema);
    return command;
  }

  @Override
  public void verify(Endpoint endpoint) throws SQLException {
    try (Connection connection = endpoint.connect()) {
      TellerLoad.verify(connection, isPlain() ? "pgbench" : schema + ".pgbench");
    }
  }
}
