package io.massifdb.server.metrics;

import io.massifdb.cluster.metrics.MetricSource;
import io.massifdb.cluster.metrics.Scrape;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.EngineStatistics;

/// RocksDB's state; a node that keeps its data in memory has none of these.
public record EngineMetrics(Engine engine) implements MetricSource {
  @Override
  public void report(Scrape scrape) {
    if (scrape.wants("massif_rocksdb")) {
      engine.statistics().ifPresent(statistics -> report(scrape, statistics));
    }
  }

  private static void report(Scrape scrape, EngineStatistics rocks) {
    scrape.gauge("massif_rocksdb_sst_bytes", "Size of the SST files", rocks.fileBytes());
    scrape.gauge("massif_rocksdb_memtable_bytes", "Memory of the memtables", rocks.memtableBytes());
    scrape.gauge(
        "massif_rocksdb_cache_used_bytes",
        "Memory in the block cache, which is charged for the memtables too",
        rocks.cacheBytes());
    scrape.gauge(
        "massif_rocksdb_cache_capacity_bytes",
        "Limit of the block cache",
        rocks.cacheCapacityBytes());
    scrape.gauge(
        "massif_rocksdb_level0_files",
        "Files in level 0 of the column family that has most; each slows reads",
        rocks.levelZeroFiles());
    scrape.gauge(
        "massif_rocksdb_pending_compaction_bytes",
        "Estimate of what compactions have yet to rewrite",
        rocks.pendingCompactionBytes());
    scrape.gauge(
        "massif_rocksdb_running_compactions", "Compactions under way", rocks.runningCompactions());
    scrape.gauge("massif_rocksdb_running_flushes", "Flushes under way", rocks.runningFlushes());
    scrape.counter(
        "massif_rocksdb_background_errors_total",
        "Errors of flushes and compactions",
        rocks.backgroundErrors());
    scrape.counter(
        "massif_rocksdb_write_stall_seconds_total",
        "Time for which writes were held up until flushes and compactions caught up",
        rocks.stalledSeconds());
    scrape.counter(
        "massif_rocksdb_written_bytes_total", "Size of the write batches", rocks.writtenBytes());
    scrape.counter(
        "massif_rocksdb_compaction_read_bytes_total",
        "Bytes that compactions have read",
        rocks.compactionReadBytes());
    scrape.counter(
        "massif_rocksdb_compaction_written_bytes_total",
        "Bytes that flushes and compactions have written",
        rocks.compactionWrittenBytes());
  }
}
