package io.massifdb.server.node;

import io.massifdb.cluster.health.HealthMonitor;
import io.massifdb.cluster.health.SqlProbe;
import io.massifdb.cluster.metrics.Metrics;
import io.massifdb.cluster.placement.Conformance;
import io.massifdb.cluster.repair.RepairParts;
import io.massifdb.cluster.repair.Repairs;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.placement.Placement;
import io.massifdb.rangestore.Store;
import io.massifdb.server.metrics.AdmissionMetrics;
import io.massifdb.server.metrics.BackupMetrics;
import io.massifdb.server.metrics.DetourMetrics;
import io.massifdb.server.metrics.EngineMetrics;
import io.massifdb.server.metrics.HealthMetrics;
import io.massifdb.server.metrics.JobMetrics;
import io.massifdb.server.metrics.Polled;
import io.massifdb.server.metrics.RaftMetrics;
import io.massifdb.server.metrics.ReplicaMetrics;
import io.massifdb.server.metrics.SlotCounts;
import io.massifdb.server.metrics.TtlMetrics;
import io.massifdb.server.placement.CatalogPlacements;
import io.massifdb.server.placement.PlacementMetrics;
import io.massifdb.systemcatalog.state.TtlStatus;
import io.massifdb.txnlayer.oracle.IssuedTimestamps;
import java.util.List;

/// The part of a [Node] that watches the others: its health, its repairs and its metrics.
final class HealthPart {
  final HealthMonitor monitor;
  final ClusterMetrics clusterMetrics;
  final Repairs repairs;
  final BackupMetrics backups;
  final Polled<SlotCounts> slots;
  final Polled<List<TtlStatus>> ttls;
  private final NodeSeams seams;

  HealthPart(StoragePart storage, ClusterPart cluster, SqlPart sql, Metrics metrics) {
    this.seams = storage.seams;
    NodeId self = storage.identity.self();
    Store store = storage.store;
    CatalogPlacements placements = storage.placements;
    this.monitor =
        new HealthMonitor(
            seams.clock(),
            self,
            storage.peers,
            store,
            new SqlProbe(storage.sender, storage.oracle),
            storage.addresses,
            storage.registry::standings,
            storage.admission::load,
            Placement.DEFAULT.replicas(),
            placements::currentOrDefault);
    this.clusterMetrics = new ClusterMetrics(cluster.backends.questions(), metrics);
    this.repairs =
        new Repairs(
            new RepairParts(
                seams.clock(),
                seams.random(),
                seams.scheduler(),
                seams.transport(),
                seams.disk(),
                store,
                storage.sender,
                storage.clusterSettings,
                storage.addresses,
                storage.condition,
                storage.status::gather,
                monitor,
                () ->
                    IdleHolds.revoke(
                        storage.holds, storage.status::gather, storage.dropped.hurry())));
    this.backups = new BackupMetrics(sql.backups);
    this.slots =
        new Polled<>(
            "slot-metrics", seams.clock(), () -> SlotCounts.of(sql.streams.slots().status()));
    this.ttls = new Polled<>("ttl-metrics", seams.clock(), sql.ttls::statuses);
    metrics.source(new TtlMetrics(sql.ttls.counters(), ttls::current));
    metrics.source(repairs);
    metrics.source(storage.diskWatch);
    metrics.source(backups);
    // Dashboards add these series up over all nodes, so only one node may count the slots.
    metrics.source(scrape -> {
      if (storage.localRanges.leaseTerm(RangeId.SYSTEM).isEmpty()) {
        SlotCounts.of(List.of()).report(scrape);
      } else {
        slots.current().ifPresent(it -> it.report(scrape));
      }
    });
    metrics.source(sql.subscriptionMetrics);
    metrics.source(sql.preparedUpkeep);
    metrics.source(new JobMetrics(sql.services.jobs().counts()));
    metrics.source(new AdmissionMetrics(storage.admission));
    metrics.source(new HealthMetrics(self, monitor, store, placements));
    metrics.source(
        new PlacementMetrics(
            store,
            () ->
                new Conformance(
                    placements.currentOrDefault(),
                    storage.addresses.all(),
                    storage.registry.standings())));
    metrics.source(new DetourMetrics(storage.relay));
    metrics.source(new ReplicaMetrics(store));
    metrics.source(new RaftMetrics(store, metrics));
    metrics.source(new EngineMetrics(seams.engine()));
    metrics.counter(
        "massif_range_requests_total",
        "Batches sent to ranges, here or elsewhere",
        storage.nodes::requests);
    metrics.counter(
        "massif_gateway_evictions_total",
        "Silent nodes that this node's oracle has evicted, because a lock or DDL waited for them",
        storage.oracleServer::evicted);
    metrics.counter(
        "massif_node_evicted_total",
        "Times that this node was evicted while it ran, which ended its open transactions",
        storage.catalog::timesEvicted);
    metrics.counter(
        "massif_oracle_calls_total",
        "Calls of other nodes to this node's oracle, each for one or more timestamps",
        storage.oracleServer::calls);
    metrics.counter(
        "massif_oracle_draws_total",
        "Timestamps asked of this node's oracle",
        () -> {
          IssuedTimestamps issued = storage.oracleServer.issued();
          return issued.here() + issued.elsewhere().values().stream().mapToLong(it -> it).sum();
        });
  }

  void start() {
    monitor.start(seams.scheduler());
    backups.schedules().start(seams.scheduler());
    slots.start(seams.scheduler());
    ttls.start(seams.scheduler());
  }

  void close() {
    monitor.close();
    backups.schedules().close();
    slots.close();
    ttls.close();
    repairs.close();
  }
}
