package io.massifdb.distribution.soak;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.io.CleanupMode.ON_SUCCESS;

import io.massifdb.distribution.harness.Cluster;
import io.massifdb.distribution.harness.Fault;
import io.massifdb.distribution.harness.Faults;
import io.massifdb.distribution.harness.Interval;
import io.massifdb.distribution.harness.Loads;
import io.massifdb.distribution.harness.Program;
import io.massifdb.distribution.harness.Report;
import io.massifdb.distribution.harness.VirtualNetwork;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Five secure nodes under TPC-C and a checked history, beside migrations, backups and a PostgreSQL
/// subscriber. They begin as the last release, are upgraded and encrypted one by one, and are then
/// killed, paused and cut off. `docs/internals/soak.md` lists the properties.
@Tag("long")
@Tag("soak")
class SoakIT {
  private static final String LAST_RELEASE = System.getProperty("massif.previous", "");
  private static final Duration LENGTH = ofSeconds(Long.getLong("massif.soak.seconds", 3600));
  private static final Duration RECOVERY = ofSeconds(Long.getLong("massif.soak.recovery", 10));
  private static final int PAUSES = Integer.getInteger("massif.soak.pauses", 1);
  private static final String SHRINK = System.getProperty("massif.soak.shrink", "1");

  /// A fault outlasts the longest stall that is allowed, so the loads must go on while it lasts.
  private static final Duration FAULT = ofSeconds(10);

  private static final Pattern SUMMARY =
      Pattern.compile("(?m)^(append:|tpcc: \\D|tpmC|.*conditions).*");
  private static final Pattern LOGGED_ERROR = Pattern.compile("(?m)^.* ERROR .*(\n.*){0,3}");

  @TempDir(cleanup = ON_SUCCESS)
  Path directory;

  private VirtualNetwork network;
  private Report report;
  private Cluster cluster;
  private SecureNodes nodes;
  private Loads loads;
  private Faults faults;

  @BeforeEach
  void prepare() throws Exception {
    assumeFalse(LAST_RELEASE.isEmpty(), "SKIPPED: -Dmassif.previous names no last release");
    Subscriber.assumePossible();
    report = new Report("soak");
    network = new VirtualNetwork(directory, 5);
    nodes = new SecureNodes(directory, network);
    cluster = nodes.cluster();
    loads = new Loads(cluster);
    faults = new Faults(cluster, loads, RECOVERY);
  }

  @AfterEach
  void end() throws Exception {
    if (loads != null) {
      loads.close();
      cluster.close();
      report.attachLogs(cluster);
    }
  }

  @Test
  void nothingIsLostStallsOrLeaks() throws Exception {
    nodes.found(LAST_RELEASE);
    List<Program> workloads = startWorkloads();
    Instant end = Instant.now().plus(LENGTH);
    loads.run("stall watcher", new StallWatcher(nodes, loads, workloads, report)::watch);
    Sampler sampler = new Sampler(nodes, loads, report);
    Tables tables = new Tables(nodes);
    Chores chores = new Chores(nodes, loads, PAUSES);
    try (Subscriber subscriber = new Subscriber(cluster)) {
      subscriber.follow(nodes, tables, loads);
      chores.start();
      upgrade();
      encrypt();
      loads.run("sampler", () -> sampler.sampleUntil(end));
      inflictFaultsUntil(end);
      loads.finish();
      report.say(faults.events().size() + " faults and restarts");
      for (Program workload : workloads) {
        SUMMARY.matcher(workload.log()).results().map(MatchResult::group).forEach(report::say);
      }

      report.say(chores.check());
      String checksums = tables.checksums(nodes.client());
      assertThat(checksums).as("the tables of the loads").hasLineCount(12);
      subscriber.check(tables, checksums);
      assertThat(tables.checksums(chores.restore())).as("the restore").isEqualTo(checksums);
    }
    assertThat(nodes.client().ask("CHECK TABLE " + String.join(",", tables.names()))).isEmpty();
    nodes.admin("range", "check");
    report.say("The subscriber, a restored backup, indexes and replicas agree with the tables.");

    // Each judge reports all that it finds, since another run takes an hour.
    List<String> failures = new ArrayList<>();
    failures.addAll(write(Levels.judge(SecureNodes.STEADY, sampler.samples())));
    failures.addAll(judgeStalls("tpcc", chores.locks()));
    failures.addAll(judgeStalls("append", List.of()));
    LOGGED_ERROR
        .matcher(cluster.logs())
        .results()
        .limit(10)
        .forEach(it -> failures.add(it.group()));
    assertThat(failures).isEmpty();
  }

  /// The pauses leave the processors some room: on a machine that is always busy, every stall has
  /// that cause.
  private List<Program> startWorkloads() throws Exception {
    String url = "--url=" + nodes.url();
    cluster
        .massif(
            "workload", "tpcc", url, "--init", "--warehouses=2", "--shrink", SHRINK, "--seconds=0")
        .succeeded();
    Program tpcc =
        loads.workload(
            "tpcc",
            url,
            "--connections=4",
            "--pause=" + 250 * PAUSES,
            "--faults",
            "--gaps=" + gaps("tpcc"));
    Program append =
        loads.workload(
            "append",
            url,
            "--connections=4",
            "--pause=" + 80 * PAUSES,
            "--check",
            "--edn=" + report.attachment("history.edn"),
            "--gaps=" + gaps("append"));
    append.awaitLine("running", ofMinutes(2));
    return List.of(tpcc, append);
  }

  private Path gaps(String load) {
    return directory.resolve(load + ".gaps");
  }

  private void upgrade() throws Exception {
    for (int node : cluster.nodes()) {
      cluster.node(node).useLauncher(null);
      event("upgrade", node, () -> nodes.replace(node));
      if (node == 3) {
        inflict("pause");
        inflict("kill");
      }
    }
    event(Stalls.FINALIZE, 0, () -> nodes.admin("node", "finalize"));
  }

  private void encrypt() throws Exception {
    nodes.useStoreKey();
    for (int node : cluster.nodes()) {
      event("encryption", node, () -> nodes.replace(node));
    }
  }

  private void inflictFaultsUntil(Instant end) throws Exception {
    for (int round = 0; round == 0 || Instant.now().isBefore(end); round++) {
      if (round % 10 == 0) {
        event("rotation", 0, nodes::rotateStoreKey);
      }
      for (String kind : List.of("kill", "pause", "isolate", "link", Stalls.HALVES)) {
        inflict(kind);
      }
    }
    for (int node : cluster.nodes()) {
      cluster.awaitHealthy(node);
    }
  }

  private void inflict(String kind) throws Exception {
    List<Integer> victims = new ArrayList<>(cluster.nodes());
    if (kind.equals("kill")) {
      victims.removeAll(SecureNodes.STEADY);
    }
    int node = victims.get(ThreadLocalRandom.current().nextInt(victims.size()));
    event(kind, node, () -> begin(kind, node).last(FAULT));
  }

  private Fault begin(String kind, int node) throws Exception {
    int next = node % cluster.nodes().size() + 1;
    List<Integer> others = new ArrayList<>(cluster.nodes());
    others.removeAll(List.of(node, next));
    return switch (kind) {
      case "kill" -> nodes.crash(node);
      case "pause" -> cluster.freeze(node);
      case "isolate" -> network.isolate(node);
      case "link" -> network.partition(List.of(node), List.of(next));
      case Stalls.HALVES -> network.partition(List.of(node, next), others);
      default -> throw new IllegalArgumentException(kind);
    };
  }

  private void event(String kind, int node, Loads.Task task) throws Exception {
    report.say(Instant.now() + " " + kind + (node == 0 ? "" : " of node " + node));
    faults.inflict(kind, node, task);
  }

  private List<String> judgeStalls(String load, List<Interval> locks) throws Exception {
    List<Interval> gaps = Interval.readGaps(gaps(load));
    report.say("## Stalls of " + load);
    faults.reportStalls(gaps, report);
    return write(new Stalls(faults.events(), locks).judge(load, gaps));
  }

  /// Returns the failures.
  private List<String> write(Verdict verdict) {
    report.say(String.join("\n", verdict.lines()));
    return verdict.failures();
  }
}
