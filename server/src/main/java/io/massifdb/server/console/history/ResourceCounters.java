package io.massifdb.server.console.history;

import io.massifdb.cluster.metrics.MetricValues;
import java.util.List;

/// What a node's metrics say about its processors, heap, disk and network. Apart from the first
/// two, all are counted since a start. What the node lacks is NaN.
///
/// @param shared whether the process also runs other nodes or an application
public record ResourceCounters(
    boolean shared,
    double processors,
    double uptimeSeconds,
    double processSeconds,
    double compilingSeconds,
    double idleSeconds,
    double containerSeconds,
    double pauses,
    double pauseSeconds,
    double readBytes,
    double writtenBytes,
    double syncs,
    double syncSeconds,
    double stallSeconds,
    double receivedBytes,
    double sentBytes,
    double pings,
    double pingSeconds,
    double refusals) {
  private static final String SHARED = "massif_process_shared";
  private static final String PROCESSORS = "massif_processors";
  private static final String UPTIME = "massif_process_uptime_seconds";
  private static final String PROCESS = "process_cpu_seconds_total";
  private static final String COMPILING = "jvm_compilation_time_seconds_total";
  private static final String IDLE = "massif_machine_idle_seconds_total";
  private static final String CONTAINER = "massif_container_cpu_seconds_total";
  private static final String COLLECTIONS = "jvm_gc_collection_seconds";
  private static final String READ = "massif_process_read_bytes_total";
  private static final String LOG_WRITTEN = "massif_raft_log_written_bytes_total";
  private static final String STORE_WRITTEN = "massif_rocksdb_compaction_written_bytes_total";
  private static final String SYNCS = "massif_raft_log_sync_seconds";
  private static final String STALLS = "massif_rocksdb_write_stall_seconds_total";
  private static final String SQL_RECEIVED = "massif_sql_received_bytes_total";
  private static final String CALLS_RECEIVED = "massif_rpc_received_bytes_total";
  private static final String ANSWERS_RECEIVED = "massif_rpc_answer_bytes_total";
  private static final String SQL_SENT = "massif_sql_sent_bytes_total";
  private static final String CALLS_SENT = "massif_rpc_sent_bytes_total";
  private static final String ANSWERS_SENT = "massif_rpc_replied_bytes_total";
  private static final String CALLS = "massif_rpc_call_seconds";
  private static final String REFUSALS = "massif_admission_refusals_total";

  static final List<String> METRICS =
      List.of(
          SHARED,
          PROCESSORS,
          UPTIME,
          PROCESS,
          COMPILING,
          IDLE,
          CONTAINER,
          COLLECTIONS,
          READ,
          LOG_WRITTEN,
          STORE_WRITTEN,
          SYNCS,
          STALLS,
          SQL_RECEIVED,
          CALLS_RECEIVED,
          ANSWERS_RECEIVED,
          SQL_SENT,
          CALLS_SENT,
          ANSWERS_SENT,
          CALLS,
          REFUSALS);

  static ResourceCounters of(MetricValues values) {
    return new ResourceCounters(
        values.sum(SHARED) > 0,
        values.sum(PROCESSORS),
        values.sum(UPTIME),
        values.sum(PROCESS),
        values.sum(COMPILING),
        values.sum(IDLE),
        values.sum(CONTAINER),
        ofPauses(values, COLLECTIONS + "_count"),
        ofPauses(values, COLLECTIONS + "_sum"),
        values.sum(READ),
        values.sum(LOG_WRITTEN) + values.sum(STORE_WRITTEN),
        values.sum(SYNCS + "_count"),
        values.sum(SYNCS + "_sum"),
        values.sum(STALLS),
        values.sum(SQL_RECEIVED) + values.sum(CALLS_RECEIVED) + values.sum(ANSWERS_RECEIVED),
        values.sum(SQL_SENT) + values.sum(CALLS_SENT) + values.sum(ANSWERS_SENT),
        values.sum(CALLS + "_count", "channel", "wall_clock"),
        values.sum(CALLS + "_sum", "channel", "wall_clock"),
        values.sum(REFUSALS));
  }

  /// The cycles of ZGC and Shenandoah run beside the statements, and pause nothing.
  private static double ofPauses(MetricValues values, String name) {
    return values.samples().stream()
        .filter(it -> it.name().equals(name))
        .filter(it -> !it.labels().getOrDefault("gc", "").endsWith("Cycles"))
        .mapToDouble(MetricValues.Sample::value)
        .reduce(Double::sum)
        .orElse(Double.NaN);
  }
}
