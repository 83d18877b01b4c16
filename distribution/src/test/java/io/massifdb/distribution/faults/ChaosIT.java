package io.massifdb.distribution.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.massifdb.distribution.harness.Cluster;
import io.massifdb.distribution.harness.Fault;
import io.massifdb.distribution.harness.Faults;
import io.massifdb.distribution.harness.Interval;
import io.massifdb.distribution.harness.Loads;
import io.massifdb.distribution.harness.Loopback;
import io.massifdb.distribution.harness.Network;
import io.massifdb.distribution.harness.Program;
import io.massifdb.distribution.harness.Report;
import io.massifdb.distribution.harness.SmallDisk;
import io.massifdb.distribution.harness.VirtualNetwork;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Faults hit the nodes while two loads run through the JDBC driver. The bank must keep its total
/// and every acknowledged transfer, and the history of appends must be strictly serializable.
///
/// Each fault happens once. With `-Dmassif.chaos.seconds=N` they go on for so long and hit random
/// nodes. `-Dmassif.chaos.faults=kill,pause` picks faults, and `-Dmassif.chaos.nodes=N` sets the
/// number of nodes.
@Tag("chaos")
class ChaosIT {
  private static final int SECONDS = Integer.getInteger("massif.chaos.seconds", 0);
  private static final int NODES = Integer.getInteger("massif.chaos.nodes", 3);
  private static final String CHOSEN =
      System.getProperty("massif.chaos.faults", "kill,pause,isolate,link,delay,disk");

  /// A fault outlasts a lease.
  private static final Duration FAULT = Duration.ofSeconds(3);

  private static final Duration REST = Duration.ofSeconds(4);

  private enum Kind {
    KILL,
    PAUSE,
    ISOLATE,
    LINK,
    DELAY,
    DISK
  }

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  private Report report;
  private VirtualNetwork links;
  private Cluster cluster;
  private SmallDisk disk;

  @Test
  void nothingIsLostAndTheHistoryIsStrictlySerializable() throws Exception {
    List<Kind> chosen =
        Stream.of(CHOSEN.toUpperCase(Locale.ROOT).split(",")).map(Kind::valueOf).toList();
    report = new Report("chaos");
    List<Kind> impossible = startCluster(chosen);
    List<Kind> kinds = chosen.stream().filter(kind -> !impossible.contains(kind)).toList();
    assumeTrue(!kinds.isEmpty(), "SKIPPED: this machine allows none of the faults " + chosen);

    // The driver spreads the clients over the nodes, so one that hangs does not stop them all.
    String url = "--url=" + cluster.url() + "?socketTimeout=20&massif.connectionsTogether=1";
    cluster
        .massif("workload", "bank", url, "--init", "--accounts=1000", "--ranges=3", "--seconds=0")
        .succeeded();
    Path gaps = directory.resolve("gaps");
    String history = "--edn=" + report.attachment("history.edn");
    try (Loads loads = new Loads(cluster)) {
      Program bank = loads.workload("bank", url, "--accounts=1000", "--connections=4");
      Program append =
          loads.workload("append", url, "--connections=4", "--check", history, "--gaps=" + gaps);
      append.awaitLine("running", Duration.ofMinutes(2));
      Thread.sleep(REST);
      Faults faults = new Faults(cluster, loads, REST);
      inflictAll(faults, kinds);
      loads.finish();
      cluster.assertRunning();

      (append.log() + bank.log())
          .lines()
          .filter(line -> line.matches("(append|bank):.*"))
          .forEach(report::say);
      faults.reportStalls(Interval.readGaps(gaps), report);
    }
    assumeTrue(impossible.isEmpty(), "SKIPPED: the others passed, but not run were " + impossible);
  }

  /// Returns the chosen faults that this machine does not allow.
  private List<Kind> startCluster(List<Kind> chosen) throws Exception {
    links = VirtualNetwork.isPossible(directory) ? new VirtualNetwork(directory, NODES) : null;
    Network network = links == null ? new Loopback(NODES) : links;
    cluster = new Cluster(directory, network, Program.javaOptions("-Xmx640m"), "--insecure");
    if (chosen.contains(Kind.DISK) && SmallDisk.isPossible(directory)) {
      disk = cluster.node(NODES).useSmallDisk(400);
    }
    cluster.found();
    List<Kind> impossible = new ArrayList<>();
    for (Kind kind : chosen) {
      boolean isPossible =
          switch (kind) {
            case KILL, PAUSE -> true;
            case ISOLATE, LINK -> links != null;
            case DELAY -> links != null && links.canDelay();
            case DISK -> disk != null;
          };
      if (!isPossible) {
        impossible.add(kind);
      }
    }
    return impossible;
  }

  @AfterEach
  void stopCluster() throws Exception {
    if (cluster != null) {
      cluster.close();
      report.attachLogs(cluster);
    }
  }

  private void inflictAll(Faults faults, List<Kind> kinds) throws Exception {
    Instant end = Instant.now().plusSeconds(SECONDS);
    for (int i = 0; SECONDS == 0 ? i < kinds.size() : Instant.now().isBefore(end); i++) {
      Kind kind = kinds.get(i % kinds.size());
      int drawn = 1 + (SECONDS == 0 ? i % NODES : ThreadLocalRandom.current().nextInt(NODES));
      int node = kind == Kind.DISK ? NODES : drawn;
      faults.inflict(kind.name().toLowerCase(Locale.ROOT), node, () -> inflict(kind, node));
    }
  }

  private void inflict(Kind kind, int node) throws Exception {
    switch (kind) {
      case KILL -> cluster.crash(node).last(FAULT);
      case PAUSE -> cluster.freeze(node).last(FAULT);
      case ISOLATE -> links.isolate(node).last(FAULT);
      case LINK -> links.partition(List.of(node), List.of(node % NODES + 1)).last(FAULT);
      case DELAY -> slowDown(node);
      case DISK -> fillDisk(node);
    }
  }

  /// A link that is dead, or as fast as ever, would be another fault or none. So it is tried.
  private void slowDown(int node) throws Exception {
    try (Fault _ = links.slowDown(node)) {
      Thread.sleep(FAULT);
      Instant begun = Instant.now();
      cluster.get(node, "/health");
      assertThat(Duration.between(begun, Instant.now()))
          .as("a request over the slow link")
          .isGreaterThanOrEqualTo(Duration.ofMillis(100));
    }
  }

  /// The node may stop by itself, but must not go on with what it could not write.
  private void fillDisk(int node) throws Exception {
    try (Fault _ = cluster.freeze(node)) {
      cluster.node(node).awaitFrozen();
      disk.fill();
    }
    Thread.sleep(FAULT);
    boolean hasStopped = !cluster.node(node).program().isAlive();
    report.say(
        "With a full disk, the node " + (hasStopped ? "stopped by itself." : "kept running."));
    disk.free();
    cluster.kill(node);
    cluster.start(List.of(node));
  }
}
