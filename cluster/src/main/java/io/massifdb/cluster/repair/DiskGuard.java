package io.massifdb.cluster.repair;

import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.cluster.repair.RepairMessage.Pressure;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.seam.Disk;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.rangestore.loop.DiskRoom;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Watches the disk of its node and acts on its [DiskLevel]. It fits the store's own writes to the
/// disk, and tells all leaseholders of its [Pressure]. While the disk is full it follows a
/// [FullDiskPlan] and tells all gateways which spans are closed. Nothing is sent while every disk
/// has room. The steps belong to one thread; the rest is thread-safe.
final class DiskGuard {
  static final Duration STEP = Duration.ofMillis(100);

  private static final Logger LOG = LoggerFactory.getLogger(DiskGuard.class);
  private static final Duration PLAN = Duration.ofSeconds(1);
  private static final Duration NOTICE_VALID = Duration.ofSeconds(10);
  private static final Duration TRANSFER = Duration.ofSeconds(2);

  private record Notice(List<KeySpan> closed, long heardNanos) {}

  private record Heard(Pressure pressure, long heardNanos) {}

  private final RepairParts node;

  /// The notices of nodes with a full disk, including this one.
  private final Map<NodeId, Notice> notices = new ConcurrentSkipListMap<>();

  /// The pressures of nodes with a scarce disk, including this one.
  private final Map<NodeId, Heard> pressures = new ConcurrentSkipListMap<>();

  private final AtomicBoolean transferring = new AtomicBoolean();
  private volatile DiskLevel level = DiskLevel.ROOM;
  private volatile int paused;
  private Set<NodeId> plannedFor = Set.of();
  private long plannedNanos;
  private Pressure told = Pressure.NONE;
  private long toldNanos;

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

  void heard(NodeId from, Pressure pressure) {
    if (pressure.scarce()) {
      pressures.put(from, new Heard(pressure, node.clock().monotonicNanos()));
    } else {
      pressures.remove(from);
    }
  }

  void step() throws IOException {
    node.disk().space().ifPresent(this::measured);
    long now = node.clock().monotonicNanos();
    notices.values().removeIf(notice -> now - notice.heardNanos() > NOTICE_VALID.toNanos());
    pressures.values().removeIf(heard -> now - heard.heardNanos() > NOTICE_VALID.toNanos());
    slowCleanUps();
    if (level.isAtLeast(DiskLevel.FULL)
        && (now - plannedNanos >= PLAN.toNanos() || !plannedFor.equals(fullNodes()))) {
      plannedNanos = now;
      plan();
    }
    closeSpans();
  }

  private void slowCleanUps() {
    Set<NodeId> scarce = nodesWith(Pressure::scarce);
    scarce.addAll(notices.keySet());
    node.store().disks().set(scarce, nodesWith(Pressure::behind));
  }

  private void closeSpans() {
    List<KeySpan> closed = closedBy(_ -> true);
    node.sender()
        .writeGate()
        .close(
            closed,
            closedBy(nodesWith(Pressure::exhausted)::contains),
            closed.isEmpty()
                ? ""
                : "could not write: the disk is full on nodes " + notices.keySet());
  }

  private List<KeySpan> closedBy(Predicate<NodeId> nodes) {
    return notices.entrySet().stream()
        .filter(it -> nodes.test(it.getKey()))
        .flatMap(it -> it.getValue().closed().stream())
        .toList();
  }

  private Set<NodeId> nodesWith(Predicate<Pressure> flag) {
    Set<NodeId> nodes = new TreeSet<>();
    pressures.forEach((from, heard) -> {
      if (flag.test(heard.pressure())) {
        nodes.add(from);
      }
    });
    return nodes;
  }

  private Set<NodeId> fullNodes() {
    Set<NodeId> full = new TreeSet<>(notices.keySet());
    full.add(node.self());
    return full;
  }

  private void measured(Disk.Space space) {
    DiskLevel before = level;
    level = before.next(space, node.settings());
    if (level != before) {
      changed(before, level, space.availableBytes() >> 20);
    }
    DiskRoom room = roomOf(space, level);
    boolean behind = node.store().fitTo(room);
    announce(new Pressure(room.isScarce(), behind, level == DiskLevel.EXHAUSTED));
  }

  /// Returns the room as it is now, or nothing if the disk has no size.
  Optional<DiskRoom> room() throws IOException {
    return node.disk().space().map(space -> roomOf(space, level.next(space, node.settings())));
  }

  private DiskRoom roomOf(Disk.Space space, DiskLevel itsLevel) {
    return new DiskRoom(
        space.availableBytes(),
        RepairSettings.reserveBytes(space.capacityBytes(), node.settings()),
        itsLevel.isAtLeast(DiskLevel.SCARCE));
  }

  private void announce(Pressure pressure) {
    heard(node.self(), pressure);
    long now = node.clock().monotonicNanos();
    boolean isDue = pressure.scarce() && now - toldNanos >= PLAN.toNanos();
    if ((isDue || !pressure.equals(told))
        && node.settings().isActive(FormatFeature.DISK_PRESSURE)) {
      told = pressure;
      toldNanos = now;
      tell(pressure);
    }
  }

  private void changed(DiskLevel before, DiskLevel now, long mebibytes) {
    node.condition().setFull(now.isAtLeast(DiskLevel.LOW));
    switch (now) {
      case ROOM, SCARCE -> {
        if (before.isAtLeast(DiskLevel.LOW)) {
          LOG.info("this node takes replicas again: available_mib={}", mebibytes);
        }
      }
      case LOW ->
          LOG.warn("the disk is low, so this node sheds replicas: available_mib={}", mebibytes);
      case FULL ->
          LOG.error("the disk is full, so tables cannot grow on it: available_mib={}", mebibytes);
      case EXHAUSTED ->
          LOG.error(
              "the disk is full, and has room for few deletions: available_mib={}", mebibytes);
    }
    if (before.isAtLeast(DiskLevel.FULL) && !now.isAtLeast(DiskLevel.FULL)) {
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
