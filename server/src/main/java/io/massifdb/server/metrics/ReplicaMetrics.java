package io.massifdb.server.metrics;

import io.massifdb.cluster.metrics.MetricSource;
import io.massifdb.cluster.metrics.Scrape;
import io.massifdb.rangestore.ReplicaStatus;
import io.massifdb.rangestore.Store;
import io.massifdb.rangestore.replication.RaftActivity.Event;
import java.util.List;

/// The replicas of a store, summed: a series for each range would grow with the data.
public record ReplicaMetrics(Store store) implements MetricSource {
  @Override
  public void report(Scrape scrape) {
    scrape.counter(
        "massif_range_splits_total",
        "Splits that replicas of this node have applied",
        store.activity().count(Event.SPLIT));
    scrape.counter(
        "massif_range_merges_total",
        "Merges that replicas of this node have applied",
        store.activity().count(Event.MERGE));
    scrape.gauge(
        "massif_row_cache_bytes",
        "Estimate of the heap that cached rows and Bloom filters of keys take",
        store.rowCacheBytes());
    if (scrape.wants("massif_timestamp_cache")) {
      scrape.gauge(
          "massif_timestamp_cache_entries",
          "Recent reads that the node remembers, so that no write goes below them",
          store.timestampCacheEntries());
    }
    if (scrape.wants("massif_follower")) {
      scrape.gauge(
          "massif_follower_reads",
          "Batches served by replicas without a lease",
          store.followerReads());
    }
    if (scrape.wants("massif_replica") || scrape.wants("massif_leases")) {
      report(scrape, store.replicas());
    }
  }

  private static void report(Scrape scrape, List<ReplicaStatus> replicas) {
    scrape.gauge("massif_replicas", "Replicas of this node", replicas.size());
    scrape.gauge(
        "massif_leases",
        "Ranges whose lease this node holds",
        replicas.stream().filter(ReplicaStatus::isLeaseholder).count());
    scrape.gauge(
        "massif_replica_bytes",
        "Uncompressed size of the versions and intents of all replicas",
        replicas.stream().mapToLong(ReplicaStatus::bytes).sum());
    scrape.gauge(
        "massif_replica_intents",
        "Keys with a write whose transaction is open or not yet cleaned up",
        replicas.stream().mapToLong(ReplicaStatus::intents).sum());
  }
}
