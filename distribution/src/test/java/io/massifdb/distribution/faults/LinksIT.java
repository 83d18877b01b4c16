package io.massifdb.distribution.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.distribution.harness.Cluster;
import io.massifdb.distribution.harness.Fault;
import io.massifdb.distribution.harness.Faults;
import io.massifdb.distribution.harness.Interval;
import io.massifdb.distribution.harness.Loads;
import io.massifdb.distribution.harness.Pgbench;
import io.massifdb.distribution.harness.Pgbench.Transaction;
import io.massifdb.distribution.harness.Program;
import io.massifdb.distribution.harness.Report;
import io.massifdb.distribution.harness.VirtualNetwork;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Three nodes each have a pgbench of their own. Each link in turn loses all its packets, and then
/// one link does so in one direction. Both ends must show a detour, no transaction may fail, and
/// none may take more than 3 s with its retries. `-Dmassif.links.cuts=N` ends after the first N
/// cuts.
@Tag("long")
@Tag("chaos")
class LinksIT {
  private static final Duration WARM_UP = Duration.ofSeconds(10);
  private static final Duration CUT = Duration.ofSeconds(12);
  private static final Duration RECOVERY = Duration.ofSeconds(16);
  private static final Duration TRANSACTION_MAX = Duration.ofSeconds(3);
  private static final List<Cut> CUTS =
      List.of(new Cut(1, 2, true), new Cut(2, 3, true), new Cut(3, 1, true), new Cut(1, 2, false))
          .subList(0, Integer.getInteger("massif.links.cuts", 4));

  private record Cut(int from, int to, boolean bothWays) {
    String name() {
      return bothWays
          ? "between nodes %d and %d".formatted(from, to)
          : "from node %d to node %d".formatted(from, to);
    }
  }

  @Test
  void noClientWaitsLongForACutLink(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
      throws Exception {
    Program.assumeInstalled("pgbench");
    Report report = new Report("links");
    VirtualNetwork network = new VirtualNetwork(directory, 3);
    try (Cluster cluster =
            new Cluster(directory, network, Program.javaOptions("-Xmx640m"), "--insecure");
        Loads loads = new Loads(cluster)) {
      cluster.found();
      List<Pgbench> clients = startClients(cluster, loads);
      Thread.sleep(WARM_UP);
      Faults faults = new Faults(cluster, loads, Duration.ZERO);
      for (Cut cut : CUTS) {
        faults.inflict(cut.name(), cut.from(), () -> cutAndMend(cut, network, cluster));
        loads.assertRunning();
      }
      loads.finish();
      cluster.assertRunning();
      report.attachLogs(cluster);

      List<List<Transaction>> logs = new ArrayList<>();
      for (Pgbench client : clients) {
        logs.add(client.transactions());
      }
      judge(faults.events(), logs, report);
    }
  }

  /// All clients update the one branch, so whoever waits with its lock stops the others too.
  private static List<Pgbench> startClients(Cluster cluster, Loads loads) throws Exception {
    cluster.client(1).run("pgbench", "-i", "-q").succeeded();
    String transfer = cluster.client(1).run("pgbench", "--show-script=tpcb-like").err();
    assertThat(transfer).contains("UPDATE pgbench_branches");
    List<String> scripts = List.of(transfer + "\\sleep 50 ms\n");
    long seconds = WARM_UP.plus(CUT.plus(RECOVERY).multipliedBy(CUTS.size())).toSeconds() + 6;
    List<Pgbench> clients = new ArrayList<>();
    for (int node : cluster.nodes()) {
      Pgbench client =
          new Pgbench(
              cluster.client(node), scripts, "-Mprepared", "-c2", "--max-tries=0", "-T" + seconds);
      loads.add("pgbench at node " + node, client.program());
      clients.add(client);
    }
    return clients;
  }

  /// The recovery belongs to the fault, because the return to the direct link may stall too.
  private static void cutAndMend(Cut cut, VirtualNetwork network, Cluster cluster)
      throws Exception {
    String detour = "(?m)^massif_detour_start_time_seconds\\{.*to=\"";
    try (Fault _ = network.losePackets(cut.from(), cut.to());
        Fault _ = cut.bothWays() ? network.losePackets(cut.to(), cut.from()) : null) {
      Thread.sleep(CUT);
      assertThat(cluster.get(cut.from(), "/metrics")).containsPattern(detour + cut.to() + '"');
      assertThat(cluster.get(cut.to(), "/metrics")).containsPattern(detour + cut.from() + '"');
    }
    Thread.sleep(RECOVERY);
    assertThat(cluster.get(cut.from(), "/metrics")).contains("\nmassif_detours 0");
    assertThat(cluster.get(cut.to(), "/metrics")).contains("\nmassif_detours 0");
  }

  private static void judge(List<Faults.Event> cuts, List<List<Transaction>> logs, Report report) {
    report.header("link cut", "longest transaction at node 1, s", "at node 2", "at node 3");
    List<Duration> all = new ArrayList<>();
    for (Faults.Event cut : cuts) {
      List<Duration> longest = logs.stream().map(log -> longest(log, cut.time())).toList();
      report.row(cut.kind(), longest.get(0), longest.get(1), longest.get(2));
      all.addAll(longest);
    }
    // When its time is up, pgbench counts a transaction that it would have retried as failed.
    Instant end = cuts.getLast().time().to();
    assertThat(logs.stream().flatMap(List::stream).filter(it -> !it.succeeded()))
        .as("failed transactions")
        .noneMatch(it -> it.end().isBefore(end));
    assertThat(all)
        .as("the longest transaction of each cut and node")
        .allMatch(took -> took.isPositive() && took.compareTo(TRANSACTION_MAX) <= 0);
  }

  private static Duration longest(List<Transaction> log, Interval during) {
    return log.stream()
        .filter(transaction -> transaction.interval().overlaps(during))
        .map(Transaction::took)
        .max(Duration::compareTo)
        .orElse(Duration.ZERO);
  }
}
