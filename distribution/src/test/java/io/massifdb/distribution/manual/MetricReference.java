package io.massifdb.distribution.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.cluster.metrics.MetricValues;
import io.massifdb.cluster.metrics.Metrics;
import io.massifdb.cluster.relay.Detour;
import io.massifdb.kvapi.NodeId;
import io.massifdb.server.embedded.EmbeddedCluster;
import io.massifdb.server.metrics.BackupMetrics;
import io.massifdb.server.metrics.CertificateMetrics;
import io.massifdb.server.metrics.DetourMetrics;
import io.massifdb.server.node.Node;
import io.massifdb.server.seam.machine.MachineMetrics;
import java.time.Instant;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The page of metrics, from what a running node exposes.
final class MetricReference {
  private static final Pattern FAMILY =
      Pattern.compile("(?m)^# HELP (massif_\\w+) (.*)\\n# TYPE \\1 (\\w+)$");

  /// Their values depend on what has happened, or are many.
  private static final Set<String> OPEN_LABELS =
      Set.of("channel", "node", "policy", "sqlstate", "task", "to", "version", "via");

  /// A metric is in the first section that its name fits.
  private static final List<Section> SECTIONS =
      List.of(
          new Section("Health", "healthy|store_stalled|peers_|node_info|build_|format_|cert"),
          new Section("SQL", "sql_|plan_|query_|spill_"),
          new Section("Transactions", "transaction|oracle_|lock"),
          new Section("Admission control", "admission_"),
          new Section("Backups and replication slots", "backup_|replication_slot"),
          new Section("Ranges", "range|replica|leases|follower_"),
          new Section("Raft and snapshots", "raft_|snapshots_"),
          new Section("Disk and RocksDB", "disk_|rocksdb_"),
          new Section("Calls between nodes", "rpc_|node_|detour|route_|relayed_"),
          new Section("Background tasks and retries", "task_|retries_"),
          new Section("Process", ""));

  private record Section(String title, String prefixes) {
    boolean holds(String name) {
      return name.matches("massif_(" + prefixes + ").*");
    }
  }

  private MetricReference() {}

  static Page page() {
    byte[] text = scrape();
    MetricValues values = MetricValues.parse(text);
    NavigableMap<String, List<String>> rows = new TreeMap<>();
    FAMILY
        .matcher(new String(text, UTF_8))
        .results()
        .forEach(family ->
            rows.put(
                family.group(1),
                List.of(
                    Page.code(family.group(1)),
                    family.group(3),
                    labels(family.group(1), values),
                    Page.plain(family.group(2)))));
    assertThat(rows).isNotEmpty();
    Page page = new Page("Metrics");
    page.add(
        "Each node serves its own values at `/metrics`. Counters start at 0 when it starts."
            + " [Monitoring](../operations/monitoring.md) says how to collect them and which to"
            + " watch.");
    for (Section section : SECTIONS) {
      List<String> names = rows.keySet().stream().filter(section::holds).toList();
      page.add("## " + section.title())
          .table(
              List.of("name", "type", "labels", "meaning"),
              names.stream().map(rows::remove).toList());
    }
    return page.add(
        "The standard metrics of Prometheus' Java client are there too: `jvm_memory_*`,"
            + " `jvm_gc_collection_seconds`, `jvm_compilation_time_seconds_total`,"
            + " `jvm_buffer_pool_*`, `jvm_threads_*` and `process_*`. Nodes that share a process,"
            + " as in `massif demo`, each report all of it, and have `massif_process_shared` at"
            + " 1.");
  }

  private static byte[] scrape() {
    try (EmbeddedCluster cluster = EmbeddedCluster.start(1, 0, 0, null)) {
      Node node = requireNonNull(cluster.nodes().getFirst().node());
      node.backupMetrics().schedules().read();
      node.slotCounts().read();
      node.ttlStatuses().read();
      Metrics metrics = node.services().metrics();
      // The causes are those that a node may report while its links have failed.
      List<Detour> detours =
          Stream.of(Detour.Cause.values())
              .map(cause -> new Detour(new NodeId(2), new NodeId(3), 0, cause))
              .toList();
      metrics.source(scrape -> DetourMetrics.reportEach(scrape, detours));
      metrics.source(
          new CertificateMetrics(Instant.EPOCH, false, false, 0, 1)); // as a secure node has
      metrics.source(new BackupMetrics.LastBackup(0)); // as one has after a backup
      // Which of the machine's metrics a node has depends on where it runs.
      Metrics container = new Metrics();
      container.source(new MachineMetrics(1, 0, 0, 0));
      return (new String(container.text(), UTF_8) + new String(metrics.text(), UTF_8))
          .getBytes(UTF_8);
    }
  }

  private static String labels(String family, MetricValues values) {
    NavigableMap<String, Set<String>> labels = new TreeMap<>();
    for (MetricValues.Sample sample : values.samples()) {
      if (sample.name().equals(family) || sample.name().equals(family + "_sum")) {
        sample
            .labels()
            .forEach(
                (name, value) -> labels.computeIfAbsent(name, _ -> new TreeSet<>()).add(value));
      }
    }
    return labels.entrySet().stream()
        .map(label ->
            Page.code(label.getKey())
                + (OPEN_LABELS.contains(label.getKey())
                    ? ""
                    : ": " + String.join(", ", label.getValue())))
        .collect(Collectors.joining("; "));
  }
}
