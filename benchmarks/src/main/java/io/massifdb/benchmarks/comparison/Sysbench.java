package io.massifdb.benchmarks.comparison;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;

/// A script of sysbench 1.0 on one table, with uniform keys: with its default, PostgreSQL stands
/// still for a second at each deadlock, which is half of a window.
final class Sysbench extends Tool {
  private static final Pattern PROGRESS =
      Pattern.compile("^\\[ \\d+s ].* tps: (?<done>[\\d.]+) .* err/s: (?<retries>[\\d.]+)");

  private final String script;
  private final int rows;

  Sysbench(String script, int rows) {
    this.script = script;
    this.rows = rows;
  }

  @Override
  public String tables() {
    return "sbtest1";
  }

  @Override
  List<List<String>> loadCommands(Address address) {
    return List.of(command(address, "cleanup"), command(address, "prepare"));
  }

  @Override
  List<String> runCommand(Address address, int clients, long seconds) {
    // Processes that start in the same second would draw the same keys.
    int seed = ThreadLocalRandom.current().nextInt(1, Integer.MAX_VALUE);
    return command(
        address,
        "--threads=" + clients,
        "--time=" + seconds,
        "--report-interval=1",
        "--rand-type=uniform",
        "--rand-seed=" + seed,
        "run");
  }

  @Override
  Pattern progress() {
    return PROGRESS;
  }

  private List<String> command(Address address, String... rest) {
    List<String> command = new ArrayList<>();
    Collections.addAll(
        command,
        "sysbench",
        script,
        "--db-driver=pgsql",
        "--pgsql-host=" + address.host(),
        "--pgsql-port=" + address.port(),
        "--pgsql-user=" + address.user(),
        "--pgsql-db=" + address.database(),
        "--table-size=" + rows);
    Collections.addAll(command, rest);
    return command;
  }
}
