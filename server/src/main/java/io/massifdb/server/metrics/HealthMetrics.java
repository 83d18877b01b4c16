package io.massifdb.server.metrics;

import io.massifdb.cluster.health.HealthMonitor;
import io.massifdb.cluster.health.Liveness;
import io.massifdb.cluster.health.RuleDifferences;
import io.massifdb.cluster.metrics.MetricSource;
import io.massifdb.cluster.metrics.Scrape;
import io.massifdb.kvapi.NodeId;
import io.massifdb.rangestore.Store;
import io.massifdb.server.placement.CatalogPlacements;

/// Exports the results of the last health check of the node and its ranges.
public record HealthMetrics(
    NodeId self, HealthMonitor health, Store store, CatalogPlacements placements)
    implements MetricSource {
  @Override
  public void report(Scrape scrape) {
    Liveness liveness = health.liveness();
    scrape.info("massif_node_info", "The node's number", "node", String.valueOf(self.value()));
    scrape.flag("massif_healthy", "1 while the node can serve SQL", health.isServing());
    scrape.flag(
        "massif_store_stalled",
        "1 while the node's threads, Raft log or engine are stuck",
        store.stall().isPresent());
    scrape.gauge(
        "massif_peers_down", "Active members that do not answer this node", liveness.lostPeers());
    RuleDifferences rules = health.rules();
    scrape.gauge(
        "massif_peers_with_other_time_zone_rules",
        "Live members whose time zone rules differ from this node's",
        rules.inTimeZones().size());
    scrape.gauge(
        "massif_peers_with_other_icu",
        "Live members whose version of ICU differs from this node's",
        rules.inIcu().size());
    if (scrape.wants("massif_ranges")) {
      Liveness.RangeCounts counts =
          liveness.count(self, store.descriptors(), placements.currentOrDefault());
      scrape.gauge(
          "massif_ranges",
          "Ranges whose first live voter is on this node; the sum over the nodes has each once",
          counts.ranges());
      scrape.gauge(
          "massif_ranges_under_replicated",
          "Those of massif_ranges that have a quorum, but lack a voter or have one on a lost node",
          counts.underReplicated());
      scrape.gauge(
          "massif_ranges_unavailable",
          "Those of massif_ranges that have half of their voters or more on lost nodes",
          counts.unavailable());
    }
  }
}
