package io.massifdb.server.console.history;

import io.massifdb.cluster.metrics.Buckets;
import io.massifdb.cluster.metrics.MetricValues;

/// The metrics of one node that the console shows. What the node lacks is NaN.
public record NodeFigures(
    double statements,
    double errors,
    double commits,
    double retries,
    Buckets latency,
    double connections,
    double diskBytes,
    double diskFreeBytes,
    double heapBytes,
    double heapMaxBytes,
    double startedSeconds,
    ResourceCounters resources) {
  private static final String STATEMENTS = "massif_sql_statements_total";
  private static final String TRANSACTIONS = "massif_transactions_total";
  private static final String RETRIES = "massif_transaction_restarts_total";
  private static final String LATENCY = "massif_sql_statement_seconds";
  private static final String CONNECTIONS = "massif_sql_connections";
  private static final String DISK = "massif_disk_capacity_bytes";
  private static final String DISK_FREE = "massif_disk_available_bytes";
  private static final String HEAP = "jvm_memory_used_bytes";
  private static final String HEAP_MAX = "jvm_memory_max_bytes";
  private static final String STARTED = "process_start_time_seconds";

  static String[] metrics() {
    return new String[] {
      STATEMENTS,
      TRANSACTIONS,
      RETRIES,
      LATENCY,
      CONNECTIONS,
      DISK,
      DISK_FREE,
      HEAP,
      HEAP_MAX,
      STARTED
    };
  }

  static NodeFigures of(MetricValues values) {
    return new NodeFigures(
        values.sum(STATEMENTS),
        values.sum(STATEMENTS, "outcome", "error"),
        values.sum(TRANSACTIONS, "outcome", "commit"),
        values.sum(RETRIES),
        values.buckets(LATENCY),
        values.sum(CONNECTIONS),
        values.sum(DISK),
        values.sum(DISK_FREE),
        values.sum(HEAP, "area", "heap"),
        values.sum(HEAP_MAX, "area", "heap"),
        values.sum(STARTED),
        ResourceCounters.of(values));
  }

  public double diskUsedPercent() {
    return 100 * (1 - diskFreeBytes / diskBytes);
  }
}
