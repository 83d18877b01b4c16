package io.massifdb.cluster.repair;

import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.seam.Disk;
import io.massifdb.kvapi.seam.Transport.Channel;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Watches the disk of its node and acts on its [DiskLevel]. While the disk is full it follows a
/// [FullDiskPlan] and tells all gateways which spans are closed. Nothing is sent while every disk
/// has room. The steps belong to one thread; the rest is thread-safe.
final class DiskGuard {
  static final Duration STEP = Duration.ofMillis(100);

  private static final Logger LOG = LoggerFactory.getLogger(DiskGuard.class);
  private static final Duration PLAN = Duration.ofSeconds(1);
  private static final Duration NOTICE_VALID = Duration.ofSeconds(10);
  private static final Duration TRANSFER = Duration.ofSeconds(2);

  private record Notice(List<KeySpan> closed, long heardNanos) {}

  private final RepairParts node;

  /// The notices of nodes with a full disk, including this one.
  private final Map<NodeId, Notice> notices = new ConcurrentSkipListMap<>();

  private final AtomicBoolean transferring = new AtomicBoolean();
  private volatile DiskLevel level = DiskLevel.ROOM;
  private volatile int paused;
  private Set<NodeId> plannedFor = Set.of();
  private long plannedNanos;

  DiskGuard(RepairParts node) {
    this.node = node;
  }

  DiskLevel level() {
    return level;
  }

  int pausedReplicas() {
    return paused;
  }

  boolean isAnyDiskFull() {
    return !notices.isEmpty();
  }

  boolean refusesWrites() {
    return notices.values().stream().anyMatch(notice -> !notice.closed().isEmpty());
  }

  void full(NodeId from, List<KeySpan> closed) {
    notices.put(from, new Notice(closed, node.clock().monotonicNanos()));
  }

  void relieved(NodeId from) {
    notices.remove(from);
  }

  void step() throws IOException {
    node.disk().space().ifPresent(this::measured);
    long now = node.clock().monotonicNanos();
    notices.values().removeIf(notice -> now - notice.heardNanos() > NOTICE_VALID.toNanos());
    if (level == DiskLevel.FULL
        && (now - plannedNanos >= PLAN.toNanos() || !plannedFor.equals(fullNodes()))) {
      plannedNanos = now;
      plan();
    }
    List<KeySpan> closed = notices.values().stream().flatMap(it -> it.closed().stream()).toList();
    node.sender()
        .writeGate()
        .close(
            closed,
            closed.isEmpty()
                ? ""
                : "could not write: the disk is full on nodes " + notices.keySet());
  }

  private Set<NodeId> fullNodes() {
    Set<NodeId> full = new TreeSet<>(notices.keySet());
    full.add(node.self());
    return full;
  }

  private void measured(Disk.Space space) {
    DiskLevel before = level;
    DiskLevel now = before.next(space, node.settings());
    if (now == before) {
      return;
    }
    level = now;
    node.condition().setFull(now != DiskLevel.ROOM);
    node.store().compactions().setScarce(now != DiskLevel.ROOM);
    long mebibytes = space.availableBytes() >> 20;
    switch (now) {
      case ROOM -> LOG.info("this node takes replicas again: available_mib={}", mebibytes);
      case LOW ->
          LOG.warn("the disk is low, so this node sheds replicas: available_mib={}", mebibytes);
      case FULL ->
          LOG.error("the disk is full, so tables cannot grow on it: available_mib={}", mebibytes);
    }
    if (before == DiskLevel.FULL) {
      plannedFor = Set.of();
      pause(Set.of());
      relieved(node.self());
      tell(new RepairMessage.Relieved());
    }
  }

  private void plan() {
    StatusReport status = node.status().get();
    plannedFor = fullNodes();
    FullDiskPlan plan = FullDiskPlan.of(node.self(), plannedFor, status, node.store().replicas());
    full(node.self(), plan.closed());
    tell(new RepairMessage.Full(plan.closed()));
    pause(plan.paused());
    if (!plan.leases().isEmpty() && transferring.compareAndSet(false, true)) {
      node.scheduler().spawn("leases of a full disk", () -> transfer(plan.leases()));
    }
  }

  private void pause(Set<RangeId> ranges) {
    paused = ranges.size();
    node.store().pause(ranges);
  }

  private void transfer(List<Request.TransferLease> leases) {
    try {
      for (Request lease : leases) {
        var _ = node.sender().send(lease, TRANSFER);
      }
    } finally {
      transferring.set(false);
    }
  }

  private void tell(RepairMessage message) {
    byte[] payload = message.encode();
    for (NodeDescriptor member : node.members().all()) {
      if (!member.id().equals(node.self())) {
        node.transport().send(member.id(), Channel.REPAIR, payload);
      }
    }
  }
}
