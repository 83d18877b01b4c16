package io.massifdb.server.placement;

import io.massifdb.cluster.metrics.MetricSource;
import io.massifdb.cluster.metrics.Scrape;
import io.massifdb.cluster.placement.Conformance;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.ReplicaDescriptor;
import io.massifdb.rangestore.ReplicaStatus;
import io.massifdb.rangestore.Store;
import java.util.List;
import java.util.function.Supplier;

/// Each leaseholder judges its ranges, so the sum over the nodes has each range once.
public record PlacementMetrics(Store store, Supplier<Conformance> conformance)
    implements MetricSource {
  private static final String NAME = "massif_placement_violations";

  @Override
  public void report(Scrape scrape) {
    if (scrape.wants(NAME)) {
      Conformance judge = conformance.get();
      scrape.gauge(
          NAME,
          "Ranges whose lease this node holds and that violate their zone configuration",
          store.replicas().stream()
              .filter(it -> it.isLeaseholder() && violates(judge, it))
              .count());
    }
  }

  private static boolean violates(Conformance judge, ReplicaStatus replica) {
    RangeDescriptor range = replica.descriptor();
    List<NodeId> voters =
        range.replicas().stream().filter(it -> !it.learner()).map(ReplicaDescriptor::node).toList();
    return !judge.violations(range.span(), voters, replica.leader()).isEmpty();
  }
}
