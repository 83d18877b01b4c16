package io.massifdb.cluster.repair;

import io.massifdb.cluster.health.HealthMonitor;
import io.massifdb.cluster.membership.ClusterReply.RangeReport;
import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.cluster.membership.NodeAddresses;
import io.massifdb.cluster.membership.NodeCondition;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Disk;
import io.massifdb.kvapi.seam.RandomSource;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.settings.ClusterSettings;
import io.massifdb.rangestore.Store;
import io.massifdb.txnlayer.routing.RangeSender;
import java.util.List;
import java.util.function.Supplier;

/// The services of a node that repairs use.
///
/// @param status asks all nodes; blocks
/// @param makeRoom clears dropped data at once, for a full disk; blocks
public record RepairParts(
    Clock clock,
    RandomSource random,
    Scheduler scheduler,
    Transport transport,
    Disk disk,
    Store store,
    RangeSender sender,
    ClusterSettings settings,
    NodeAddresses members,
    NodeCondition condition,
    Supplier<StatusReport> status,
    HealthMonitor health,
    Runnable makeRoom) {

  NodeId self() {
    return transport.self();
  }

  boolean leadsSystemRange() {
    return store.leaseTerm(RangeId.SYSTEM).isPresent();
  }

  static List<NodeId> voters(RangeReport range) {
    return range.replicas().stream().filter(node -> !range.learners().contains(node)).toList();
  }
}
