package io.massifdb.server.node;

import io.massifdb.cluster.metrics.JvmSource;
import io.massifdb.cluster.metrics.Metrics;
import io.massifdb.cluster.metrics.Scrape;
import io.massifdb.server.seam.machine.MachineMeter;
import io.massifdb.server.seam.machine.ProcessorUse;
import io.massifdb.sqlengine.session.resources.Version;
import java.util.function.DoubleSupplier;

/// The metrics that a node has only in a real process, with SQL clients and a JVM.
public final class NodeGauges {
  private NodeGauges() {}

  /// @param sharesProcess whether the process also runs other nodes or an application
  public static void register(
      Metrics metrics, Node node, DoubleSupplier connections, boolean sharesProcess) {
    metrics.source(scrape -> report(scrape, node, connections.getAsDouble()));
    metrics.source(new JvmSource());
    metrics.source(new MachineMeter());
    metrics.gauge(
        "massif_process_shared",
        "1 if the node shares its process with other nodes or an application",
        () -> sharesProcess ? 1 : 0);
    if (!sharesProcess) {
      node.condition().setProcessorUse(new ProcessorUse()::read);
    }
  }

  private static void report(Scrape scrape, Node node, double connections) {
    scrape.info("massif_build_info", "The node's release", "version", Version.NUMBER);
    scrape.gauge(
        "massif_format_version",
        "The cluster's active format version, as far as this node knows",
        node.version().active());
    scrape.gauge(
        "massif_upgrade_pending",
        "1 while an upgrade waits to be finalized",
        node.version().awaitsFinalizing() ? 1 : 0);
    scrape.gauge("massif_sql_connections", "Open SQL connections", connections);
    scrape.gauge(
        "massif_query_memory_bytes",
        "Memory held by queries",
        node.services().memory().usedBytes());
    scrape.gauge(
        "massif_spill_bytes", "Temporary files of queries", node.services().spill().usedBytes());
  }
}
