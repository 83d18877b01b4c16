package io.massifdb.server.node;

import com.sun.management.ThreadMXBean;
import io.massifdb.sqlengine.metrics.Metrics;
import java.lang.management.ManagementFactory;
import java.util.function.DoubleSupplier;

/** The gauges of {@code /metrics} that read a running node. */
public final class NodeGauges {
  private NodeGauges() {}

  public static void register(Metrics metrics, Node node, DoubleSupplier connections) {
    metrics.gauge("massif_sql_connections", "Open SQL connections", connections);
    metrics.gauge("massif_replicas", "Replicas of this node", () -> node.store().replicas().size());
    metrics.gauge(
        "massif_follower_reads",
        "Batches served by replicas without a lease",
        () -> node.store().followerReads());
    metrics.gauge(
        "massif_leases",
        "Ranges whose lease this node holds",
        () -> node.store().replicas().stream().filter(it -> it.isLeaseholder()).count());
    metrics.gauge(
        "massif_query_memory_bytes", "Memory held by queries", node.services().memory()::usedBytes);
    metrics.gauge(
        "massif_spill_bytes", "Temporary files of queries", node.services().spill()::usedBytes);
    // An application may embed the database on a runtime without that module.
    if (ModuleLayer.boot().findModule("jdk.management").isPresent()
        && ManagementFactory.getThreadMXBean() instanceof ThreadMXBean threads
        && threads.isThreadAllocatedMemorySupported()) {
      metrics.counter(
          "massif_allocated_bytes_total",
          "Bytes that the process has allocated on the Java heap",
          threads::getTotalThreadAllocatedBytes);
    }
  }
}
