package io.massifdb.distribution.scale;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.distribution.harness.Client;
import io.massifdb.distribution.harness.Cluster;
import io.massifdb.distribution.harness.Program;
import io.massifdb.distribution.harness.Report;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Ten million rows of pgbench are loaded, updated while a node crashes, dumped and restored.
///
/// `-Dmassif.scale.seconds` sets how long pgbench runs, and `-Dmassif.scale.pgbench` the smaller of
/// its two scales.
record Endurance(Cluster cluster, Report report) {
  private static final int SECONDS = Integer.getInteger("massif.scale.seconds", 600);
  private static final int SCALE = Integer.getInteger("massif.scale.pgbench", 10);
  private static final Duration LIMIT = Duration.ofHours(2);

  /// What `MemoryPlan` reserves beside a heap of 1 GiB and its cache.
  private static final int RESERVE_MEBIBYTES = 597;

  private static final String ROWS =
      "SELECT count(*), sum(aid::numeric * abalance) FROM pgbench_accounts";
  private static final String SUMS =
      """
      SELECT (SELECT sum(abalance) FROM pgbench_accounts), (SELECT sum(tbalance) FROM pgbench_tellers),
        (SELECT sum(bbalance) FROM pgbench_branches), (SELECT sum(delta) FROM pgbench_history)
      """;

  void run() throws Exception {
    Duration small = measure(1, "pgbench", "-i", "-s" + SCALE);
    Duration large = measure(1, "pgbench", "-i", "-s" + 10 * SCALE);
    assertThat(large).as("loading ten times the rows").isLessThanOrEqualTo(small.multipliedBy(13));

    try (Program load =
        client(1).start(List.of("pgbench", "-c16", "-T" + SECONDS, "--max-tries=100"))) {
      Thread.sleep(Duration.ofSeconds(SECONDS / 3));
      cluster.crash(3).last(Duration.ofSeconds(SECONDS / 10));
      String summary = load.await(LIMIT).succeeded();
      summary.lines().filter(line -> line.matches("tps.*|.*failed.*")).forEach(report::say);
    }
    String sum = client(1).ask("SELECT sum(delta) FROM pgbench_history");
    assertThat(client(3).ask(SUMS)).isEqualTo(String.join("|", sum, sum, sum, sum));

    String dump = cluster.directory().resolve("dump").toString();
    measure(2, "pg_dump", "-Fc", "-t", "pgbench_*", "-f", dump);
    client(1).ask("CREATE DATABASE restored");
    measure(1, "pg_restore", "-e", "-d", "restored", dump);
    assertThat(client(2).with("PGDATABASE", "restored").ask(ROWS, SUMS))
        .isEqualTo(client(1).ask(ROWS, SUMS));
  }

  private Client client(int node) {
    return cluster.client(node).within(LIMIT);
  }

  /// Runs a program against a node, and then holds every node to its memory budget.
  private Duration measure(int gateway, String... command) throws Exception {
    Instant begun = Instant.now();
    client(gateway).run(command).succeeded();
    Duration took = Duration.between(begun, Instant.now());
    String name = String.join(" ", command);
    List<Integer> peaks = new ArrayList<>();
    for (int node : Cluster.FOUNDERS) {
      Path status = Path.of("/proc/" + cluster.node(node).program().pid() + "/status");
      int peak = number("VmHWM:\\s+(\\d+) kB", Files.readString(status)) / 1024;
      String log = cluster.log(node);
      int budget = number("heap (\\d+) MiB", log) + number("block cache (\\d+) MiB", log);
      assertThat(peak)
          .as("the peak MiB of node %d after %s", node, name)
          .isLessThanOrEqualTo(budget + RESERVE_MEBIBYTES);
      peaks.add(peak);
    }
    report.say(
        "`%s` took %d ms. The nodes' peak MiB so far: %s.".formatted(name, took.toMillis(), peaks));
    return took;
  }

  private static int number(String pattern, String text) {
    Matcher matcher = Pattern.compile(pattern).matcher(text);
    assertThat(matcher.find()).as("%s in %s", pattern, text).isTrue();
    return Integer.parseInt(matcher.group(1));
  }
}
