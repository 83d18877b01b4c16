package io.massifdb.distribution.soak;

import io.massifdb.distribution.harness.Cluster;
import io.massifdb.distribution.harness.Loads;
import io.massifdb.distribution.harness.Program;
import io.massifdb.distribution.harness.Report;
import io.massifdb.distribution.soak.Levels.Sample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Samples the live heap, native memory, threads and open files of the steady nodes.
final class Sampler {
  private static final int SAMPLES_PER_NODE = 30;
  private static final long PAUSE_SECONDS_MIN = 10;

  private final SecureNodes nodes;
  private final Loads loads;
  private final Report report;
  private final List<Sample> samples = new ArrayList<>();

  Sampler(SecureNodes nodes, Loads loads, Report report) {
    this.nodes = nodes;
    this.loads = loads;
    this.report = report;
  }

  /// Samples the nodes in turn until the loads finish, which they are expected to do at `end`.
  void sampleUntil(Instant end) throws Exception {
    int count = SecureNodes.STEADY.size();
    long seconds = Duration.between(Instant.now(), end).toSeconds() / SAMPLES_PER_NODE / count;
    Duration pause = Duration.ofSeconds(Math.max(seconds, PAUSE_SECONDS_MIN));
    int turn = 0;
    do {
      sample(SecureNodes.STEADY.get(turn % count), turn / count);
      turn++;
    } while (loads.rest(pause));
  }

  /// Read them only after the loads have finished.
  List<Sample> samples() {
    return samples;
  }

  /// A node that a fault keeps from answering gives no sample.
  private void sample(int node, int round) throws Exception {
    Cluster cluster = nodes.cluster();
    String pid = Long.toString(cluster.node(node).program().pid());
    Path process = Path.of("/proc", pid);
    String jcmd = process.resolve("exe").toRealPath().resolveSibling("jcmd").toString();
    // A histogram of the classes shows what has grown, but it pauses the node for longer.
    boolean withHistogram = round % 9 == 0;
    String command = withHistogram ? "GC.class_histogram" : "GC.run";
    Program.Result collection =
        cluster.client(node).run(jcmd, "-J-XX:TieredStopAtLevel=1", "-J-Xmx32m", pid, command);
    if (collection.status() != 0) {
      return;
    }
    if (withHistogram) {
      Files.writeString(report.attachment("classes" + node + "." + round), collection.out());
    }
    long heapMib = last("Pause Full.*->(\\d+)M\\(", Files.readString(nodes.gcLog(node)));
    String metrics;
    try {
      metrics = cluster.get(node, "/metrics");
    } catch (IOException _) {
      return;
    }
    if (!metrics.contains("\nmassif_row_cache_bytes ")) {
      return;
    }
    // The row cache has a limit of its own, and grows and shrinks with the node's leases.
    long cachedMib = last("(?m)^massif_row_cache_bytes (\\S+)", metrics) >> 20;
    String status = Files.readString(process.resolve("status"));
    long nativeMib = (last("VmRSS:\\s+(\\d+)", status) >> 10) - SecureNodes.HEAP_MIB;
    long threads = last("Threads:\\s+(\\d+)", status);
    try (Stream<Path> files = Files.list(process.resolve("fd"))) {
      samples.add(new Sample(node, heapMib - cachedMib, nativeMib, threads, files.count()));
    }
  }

  /// The number in the last match of a regular expression.
  private static long last(String expression, String text) {
    return Pattern.compile(expression)
        .matcher(text)
        .results()
        .reduce((_, later) -> later)
        .map(match -> (long) Double.parseDouble(match.group(1)))
        .orElseThrow(() -> new AssertionError("no " + expression + " in " + text));
  }
}
