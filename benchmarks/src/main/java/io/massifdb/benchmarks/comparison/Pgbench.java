package io.massifdb.benchmarks.comparison;

import io.massifdb.benchmarks.client.Endpoint;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;

/** The TPC-B-like script that is built into pgbench 15, with prepared statements. */
final class Pgbench extends Tool {
  private static final Pattern PROGRESS =
      Pattern.compile("^progress: .* (?<done>[\\d.]+) tps, .* (?<retries>\\d+) retries");

  private final int scale;

  Pgbench(int scale) {
    this.scale = scale;
  }

  @Override
  public String tables() {
    return "pgbench";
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

  private static List<String> command(Address address, String options) {
    List<String> command = new ArrayList<>(List.of(("pgbench " + options).split(" ", -1)));
    Collections.addAll(
        command,
        "-h",
        address.host(),
        "-p",
        Integer.toString(address.port()),
        "-U",
        address.user(),
        address.database());
    return command;
  }

  @Override
  public void verify(Endpoint endpoint) throws SQLException {
    try (Connection connection = endpoint.connect();
        Statement statement = connection.createStatement();
        ResultSet sums =
            statement.executeQuery(
                """
                SELECT count(DISTINCT total) FROM (
                  SELECT sum(abalance) AS total FROM pgbench_accounts
                  UNION ALL SELECT sum(tbalance) FROM pgbench_tellers
                  UNION ALL SELECT sum(bbalance) FROM pgbench_branches
                  UNION ALL SELECT coalesce(sum(delta), 0) FROM pgbench_history) sums
                """)) {
      if (!sums.next() || sums.getInt(1) != 1) {
        throw new SQLException("the sums of accounts, tellers, branches and history differ");
      }
    }
  }
}
