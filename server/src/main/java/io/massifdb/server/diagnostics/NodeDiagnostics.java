package io.massifdb.server.diagnostics;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.cluster.metrics.Metrics;
import io.massifdb.cluster.version.VersionRange;
import io.massifdb.kvapi.Keys;
import io.massifdb.rangestore.ReplicaStatus;
import io.massifdb.server.configuration.NodeConfiguration;
import io.massifdb.server.log.ProcessLog;
import io.massifdb.server.node.Node;
import io.massifdb.sqlengine.session.resources.Version;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.RuntimeMXBean;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// One node's part of a debug bundle. It asks no other node and no range, so it needs no quorum.
public final class NodeDiagnostics {
  /// All files together must fit one message.
  private static final int FILE_CHARS_MAX = 8 << 20;

  private interface Source {
    String read() throws IOException;
  }

  private final NodeConfiguration configuration;
  private final Metrics metrics;
  private final Supplier<@Nullable Node> member;
  private final Supplier<List<Thread>> threads;

  /// @param member gives null until the node belongs to a cluster
  public NodeDiagnostics(
      NodeConfiguration configuration,
      Metrics metrics,
      Supplier<@Nullable Node> member,
      Supplier<List<Thread>> threads) {
    this.threads = threads;
    this.configuration = configuration;
    this.metrics = metrics;
    this.member = member;
  }

  /// Returns file contents by file name. Blocks.
  public Map<String, String> collect() {
    Node node = member.get();
    Map<String, String> files = new TreeMap<>();
    files.put("node.txt", read(() -> process() + (node == null ? "cluster: none\n" : of(node))));
    files.put("options.txt", read(this::options));
    files.put("log.txt", read(ProcessLog::recent));
    files.put("metrics.txt", read(() -> new String(metrics.text(), UTF_8)));
    files.put("threads.txt", read(() -> ThreadDump.take(threads.get(), FILE_CHARS_MAX)));
    files.put("files.txt", read(() -> DataFiles.list(configuration.data())));
    if (node != null) {
      files.put("replicas.txt", read(() -> replicas(node)));
    }
    return files;
  }

  /// Catches failures, so that the other files are still collected.
  private static String read(Source source) {
    try {
      String text = source.read();
      return text.length() <= FILE_CHARS_MAX
          ? text
          : text.substring(0, text.lastIndexOf('\n', FILE_CHARS_MAX) + 1) + "(cut here)\n";
    } catch (IOException | RuntimeException e) {
      return "not collected: " + e.getClass().getName() + "\n";
    }
  }

  private static String process() {
    RuntimeMXBean jvm = ManagementFactory.getRuntimeMXBean();
    // Properties, agents and commands, such as those of -XX:OnError, may hold secrets.
    String flags =
        jvm.getInputArguments().stream()
            .filter(flag -> flag.matches("-X(mx|ms|ss)\\w+|-XX:([+-]\\w+|\\w+=[0-9.]+[kKmMgG]?)"))
            .collect(Collectors.joining(" "));
    return """
    version: %s
    format versions: %s
    started: %s
    time: %s
    java: %s %s
    java options: %s
    system: %s %s %s
    processors: %d
    """
        .formatted(
            Version.NUMBER,
            VersionRange.THIS_BUILD,
            Instant.ofEpochMilli(jvm.getStartTime()),
            Instant.now(),
            jvm.getVmVendor(),
            Runtime.version(),
            flags,
            System.getProperty("os.name"),
            System.getProperty("os.version"),
            System.getProperty("os.arch"),
            Runtime.getRuntime().availableProcessors());
  }

  private static String of(Node node) {
    return """
    cluster: %s
    node: %d
    active format version: %d
    health: %s
    """
        .formatted(
            node.identity().clusterId(),
            node.id().value(),
            node.version().active(),
            node.health().trouble().orElse(node.isInitialised() ? "ok" : "the node is starting"));
  }

  private String options() {
    return """
    data: %s
    sql: %s
    rpc: %s
    http: %s
    advertised: %s
    join: %s
    secure: %s
    encrypted: %s
    range-split-bytes: %d
    gc-ttl: %s
    dead-after: %s
    leases: %s
    accept-clock: %s
    memory: %s
    logins: %s
    audit-bytes: %d
    log-level: %s
    log-min-duration-statement: %d
    traces: %s
    """
        .formatted(
            configuration.data(),
            configuration.sql(),
            configuration.rpc(),
            configuration.http(),
            configuration.advertised(),
            configuration.join(),
            configuration.certificates() != null,
            configuration.storeKey() != null,
            configuration.rangeSplitBytes(),
            configuration.gcTtl(),
            configuration.deadAfter(),
            configuration.leases(),
            configuration.acceptsClock(),
            configuration.memory(),
            configuration.logins(),
            configuration.audit().bytesMax(),
            ProcessLog.levels(),
            configuration.telemetry().slowStatementMillis(),
            configuration.telemetry().traces());
  }

  private static String replicas(Node node) {
    StringBuilder text = new StringBuilder();
    for (ReplicaStatus replica : node.store().replicas()) {
      text.append(
          ("range=%d begins=%s epoch=%d/%d replicas=%s leader=%s leaseholder=%s term=%d applied=%d"
                  + " bytes=%s intents=%d batches=%d\n")
              .formatted(
                  replica.descriptor().id().value(),
                  KeyArea.of(replica.descriptor().span().start()),
                  replica.descriptor().epoch().configuration(),
                  replica.descriptor().epoch().span(),
                  replica.descriptor().replicas().stream()
                      .map(member -> member.node() + (member.learner() ? "*" : ""))
                      .collect(Collectors.joining(",")),
                  replica.leader() == null ? "-" : replica.leader(),
                  replica.isLeaseholder(),
                  replica.term(),
                  replica.appliedIndex(),
                  // Nobody counts the unversioned entries of the system range and the directory.
                  replica.descriptor().span().end().compareTo(Keys.CATALOG_START) <= 0
                      ? "-"
                      : replica.bytes(),
                  replica.intents(),
                  replica.batches()));
    }
    return text.toString();
  }
}
