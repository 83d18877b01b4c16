package io.massifdb.distribution.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.distribution.harness.Cluster;
import io.massifdb.distribution.harness.Program;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// pgbench and an application's schema move under load into three real processes with small heaps,
/// while a node and the command are killed. Afterwards each role may do exactly what it could.
@Tag("long")
@Tag("streams")
@Timeout(3600)
class ImportUnderLoadTest {
  private static final int VERSION = Integer.getInteger("massif.postgres", 18);
  private static final int SCALE = Integer.getInteger("massif.scale", 100);
  private static final int RATE = Integer.getInteger("massif.rate", 100);
  private static final Duration PATIENCE = Duration.ofMinutes(40);

  /// Each transaction of pgbench adds the same amount to all four.
  private static final String SUMS =
      """
      SELECT (SELECT sum(abalance) FROM pgbench_accounts), (SELECT sum(tbalance) FROM pgbench_tellers),
        (SELECT sum(bbalance) FROM pgbench_branches), (SELECT sum(delta) FROM pgbench_history)\
      """;

  private static final String COUNTS =
      """
      SELECT (SELECT count(*) FROM pgbench_accounts), (SELECT count(*) FROM pgbench_history),
        (SELECT count(*) FROM orders), (SELECT count(*) FROM audit)\
      """;

  @TempDir private Path directory;

  @Test
  void nothingIsLostAndTheApplicationGoesOnAtTheTarget() throws Exception {
    try (ImportSource source = new ImportSource(directory, VERSION);
        Cluster cluster = Cluster.founded(directory, 3)) {
      source.sql("massif", "CREATE DATABASE shop");
      source.load("shop", "application.sql");
      source.load("shop", "rights.sql");
      finish(pgbench(source.port(), "-i", "-q", "-s", Integer.toString(SCALE))).succeeded();
      source.sql("shop", "ALTER TABLE pgbench_history REPLICA IDENTITY FULL");

      long acknowledged;
      try (Program load = load(source.port(), "-T", "3600", "-R", Integer.toString(RATE))) {
        importWithKills(source, cluster);
        // The cut-over has ended pgbench's sessions.
        String printed = load.await(Duration.ofMinutes(1)).out();
        Matcher processed = Pattern.compile("actually processed: (\\d+)").matcher(printed);
        assertThat(processed.find()).as(printed).isTrue();
        acknowledged = Long.parseLong(processed.group(1));
      }

      int port = cluster.sqlPort(2);
      String transactions =
          "SELECT (SELECT count(*) FROM pgbench_history) + (SELECT count(*) FROM orders) - 400";
      assertThat(Long.parseLong(ImportSource.sql(port, "shop", transactions)))
          .isGreaterThanOrEqualTo(acknowledged)
          .isPositive();
      assertThat(source.slots("shop")).isEmpty();
      source.sql("massif", "ALTER DATABASE shop ALLOW_CONNECTIONS true");
      for (String query : List.of(SUMS, COUNTS)) {
        assertThat(ImportSource.sql(port, "shop", query)).isEqualTo(source.sql("shop", query));
      }

      RoleAbilities abilities = new RoleAbilities(source, "shop");
      Map<String, String> before = abilities.at(source.port());
      assertThat(RoleAbilities.differences(before, abilities.at(port))).isEmpty();
      System.out.println(RoleAbilities.summary(before));

      assertThat(finish(load(port, "-t", "50")).succeeded()).contains("processed: 200/200");
      assertThat(ImportSource.sql(port, "shop", SUMS)).matches("(-?\\d+)(\\|\\1){3}");
      assertThat(cluster.logs()).doesNotContain("OutOfMemoryError");
    }
  }

  private void importWithKills(ImportSource source, Cluster cluster) throws Exception {
    List<String> command = new ArrayList<>(ImportSource.COMMAND);
    command.addAll(List.of(source.url("shop"), source.dumpOption(), "--cut-over", "-h"));
    command.add(
        Cluster.FOUNDERS.stream()
            .map(node -> Cluster.HOST + ":" + cluster.sqlPort(node))
            .collect(Collectors.joining(",")));
    for (String step : List.of("Creating the roles", "Subscribing")) {
      try (Program killed = new Program(directory, ImportSource.ENVIRONMENT, command)) {
        killed.await(step, PATIENCE, () -> killed.log().contains(step));
      }
    }
    try (Program run = new Program(directory, ImportSource.ENVIRONMENT, command)) {
      String copying =
          "SELECT count(*) FROM pg_stat_progress_copy WHERE relid = 'pgbench_accounts'::regclass"
              + " AND tuples_processed > "
              + 10_000L * SCALE;
      run.await("the copy runs", PATIENCE, () -> source.sql("shop", copying).equals("1"));
      // The command talks to this node.
      cluster.kill(1);
      run.await("another attempt", PATIENCE, () -> run.log().contains("Trying again"));
      cluster.start(List.of(1));
      String printed = run.await(PATIENCE).succeeded();
      System.out.println(printed);
      assertThat(printed).contains("The checksums are equal", "Writes paused for");
    }
  }

  private Program load(int port, String... limit) throws Exception {
    List<String> options = new ArrayList<>(List.of(limit));
    options.addAll(List.of("-n", "-c", "4", "-b", "tpcb-like@4"));
    options.addAll(List.of("-f", "src/test/resources/import/order.sql@1"));
    return pgbench(port, options.toArray(String[]::new));
  }

  private Program pgbench(int port, String... options) throws Exception {
    List<String> command = new ArrayList<>(List.of("pgbench", "-h", Cluster.HOST, "-U", "massif"));
    command.addAll(List.of("-p", Integer.toString(port)));
    command.addAll(List.of(options));
    command.add("shop");
    return new Program(directory, Map.of(), command);
  }

  private static Program.Result finish(Program program) throws Exception {
    try (program) {
      return program.await(PATIENCE);
    }
  }
}
