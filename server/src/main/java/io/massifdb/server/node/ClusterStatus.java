package io.massifdb.server.node;

import io.massifdb.cluster.membership.ClusterMessageCodec;
import io.massifdb.cluster.membership.ClusterReply.RangeReport;
import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.cluster.membership.NodeAddresses;
import io.massifdb.cluster.membership.NodeDirectory;
import io.massifdb.cluster.membership.NodeReport;
import io.massifdb.cluster.membership.NodeReport.Start;
import io.massifdb.cluster.membership.NodeStanding;
import io.massifdb.kvapi.Locality;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.ReplicaDescriptor;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.rangestore.ReplicaStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Builds a report of members and ranges from each reachable node's report of its own replicas.
final class ClusterStatus {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final Transport transport;
  private final Clock clock;
  private final NodeAddresses addresses;
  private final Supplier<List<ReplicaStatus>> replicas;
  private final Supplier<Map<NodeId, NodeStanding>> standings;
  private final BooleanSupplier isStalled;
  private final NodeDescriptor self;
  private final Supplier<NodeReport> condition;

  ClusterStatus(
      Transport transport,
      Clock clock,
      NodeAddresses addresses,
      Supplier<List<ReplicaStatus>> replicas,
      Supplier<Map<NodeId, NodeStanding>> standings,
      BooleanSupplier isStalled,
      NodeDescriptor self,
      Supplier<NodeReport> condition) {
    this.self = self;
    this.condition = condition;
    this.transport = transport;
    this.clock = clock;
    this.addresses = addresses;
    this.replicas = replicas;
    this.standings = standings;
    this.isStalled = isStalled;
  }

  /// Serves channel STATUS: this node's replicas, or its presence to a call with a payload.
  Transport.Handler handler(NodeDirectory directory) {
    return (_, payload, reply) ->
        reply.ok(payload.length == 0 ? ClusterMessageCodec.encode(local()) : directory.answer());
  }

  private StatusReport local() {
    List<RangeReport> ranges = new ArrayList<>();
    for (ReplicaStatus status : replicas.get()) {
      RangeDescriptor range = status.descriptor();
      ranges.add(
          new RangeReport(
              range.id().value(),
              range.span().start(),
              range.span().end(),
              range.replicas().stream().map(ReplicaDescriptor::node).toList(),
              range.replicas().stream()
                  .filter(ReplicaDescriptor::learner)
                  .map(ReplicaDescriptor::node)
                  .toList(),
              status.isLeaseholder() ? transport.self() : null,
              status.bytes(),
              status.appliedIndex(),
              status.wantedBy(),
              status.isLeaseholder() ? status.load() : null));
    }
    boolean stalls = isStalled.getAsBoolean();
    NodeReport report = stalls ? condition.get().withStart(Start.DONE) : condition.get();
    // To an older allocator, a node that starts passes for stalled, and so gets no leases.
    List<NodeId> stalled =
        stalls || report.start() != Start.DONE ? List.of(transport.self()) : List.of();
    return new StatusReport(
        List.of(self), ranges, List.of(), Map.of(), stalled, Map.of(self.id(), report));
  }

  /// Asks all members; blocks for a second at most.
  StatusReport gather() {
    Map<NodeId, CompletableFuture<byte[]>> calls = new LinkedHashMap<>();
    List<NodeDescriptor> members = addresses.all();
    for (NodeDescriptor member : members) {
      if (!member.id().equals(transport.self())) {
        calls.put(member.id(), transport.call(member.id(), Channel.STATUS, new byte[0], TIMEOUT));
      }
    }
    Map<Long, RangeReport> ranges = new TreeMap<>();
    StatusReport own = local();
    List<NodeId> stalled = new ArrayList<>(own.stalled());
    own.ranges().forEach(range -> ranges.merge(range.id(), range, ClusterStatus::newer));
    List<NodeId> unreachable = new ArrayList<>();
    Map<NodeId, NodeReport> nodes = new TreeMap<>(own.nodes());
    // The registry may be seconds behind what a node says itself.
    Map<NodeId, Locality> localities = new TreeMap<>(Map.of(self.id(), self.locality()));
    calls.forEach((node, call) -> {
      StatusReport report = answer(call);
      if (report == null) {
        unreachable.add(node);
      } else {
        stalled.addAll(report.stalled());
        nodes.putAll(report.nodes());
        report.members().forEach(it -> localities.put(it.id(), it.locality()));
        report.ranges().forEach(range -> ranges.merge(range.id(), range, ClusterStatus::newer));
      }
    });
    stalled.removeIf(node -> nodes.getOrDefault(node, NodeReport.WELL).start() != Start.DONE);
    return new StatusReport(
        members.stream().map(it -> it.in(localities.getOrDefault(it.id(), it.locality()))).toList(),
        ranges.values().stream().sorted(Comparator.comparing(RangeReport::start)).toList(),
        unreachable,
        standings.get(),
        stalled,
        nodes);
  }

  /// Prefers the leaseholder's report, then the one with the higher applied index.
  private static RangeReport newer(RangeReport left, RangeReport right) {
    if ((left.leaseholder() == null) != (right.leaseholder() == null)) {
      return left.leaseholder() == null ? right : left;
    }
    return left.appliedIndex() >= right.appliedIndex() ? left : right;
  }

  private @Nullable StatusReport answer(CompletableFuture<byte[]> call) {
    try {
      if (clock.await(call, TIMEOUT.plusMillis(200))
          && !call.isCompletedExceptionally()
          && ClusterMessageCodec.decodeReply(call.resultNow()) instanceof StatusReport report) {
        return report;
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return null;
  }
}
