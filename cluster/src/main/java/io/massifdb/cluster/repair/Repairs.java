package io.massifdb.cluster.repair;

import io.massifdb.cluster.membership.ClusterReply;
import io.massifdb.cluster.membership.ClusterReply.RangeReport;
import io.massifdb.cluster.metrics.MetricSource;
import io.massifdb.cluster.metrics.Scrape;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.kvapi.task.PeriodicTask;
import io.massifdb.rangestore.check.Checksum;
import io.massifdb.rangestore.check.ReplicaChecks;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A node's checks of replicas and the guard of its disk, with what they have found. Thread-safe.
public final class Repairs implements MetricSource, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Repairs.class);
  private static final Duration COLLECT = Duration.ofSeconds(1);
  private static final Duration RECLAIM = Duration.ofSeconds(2);
  private static final Backoff RETRY = Backoff.constant("replica-check", COLLECT.dividedBy(2));
  private static final int TRIES = 3;

  private final RepairParts node;
  private final CheckRounds rounds;
  private final DiskGuard guard;
  private final List<PeriodicTask> tasks;
  private final List<PeriodicTask> diskTasks;
  private volatile boolean damaged;
  private volatile int rebuilding;

  public Repairs(RepairParts node) {
    this.node = node;
    this.rounds = new CheckRounds(node);
    this.guard = new DiskGuard(node);
    this.tasks =
        List.of(
            task("replica-checks", rounds::pause, rounds::step),
            task("system-range", () -> COLLECT, this::followSystemRange));
    this.diskTasks =
        List.of(
            task("disk-guard", () -> DiskGuard.STEP, guard::step),
            task("disk-relief", () -> RECLAIM, this::reclaim),
            task("disk-ballast", () -> COLLECT, () -> Ballast.keep(node.disk(), node.settings())));
    node.transport().register(Channel.REPAIR, this::receive);
  }

  /// Tells the store its room before it starts, since leaders send it their logs at once.
  public void measureDisk() {
    try {
      guard.room().ifPresent(node.store()::fitTo);
    } catch (IOException e) {
      LOG.debug("the disk was not measured", e);
    }
  }

  /// Starts the background work. Without it, the node only answers other nodes' checks.
  public void start() {
    tasks.forEach(task -> task.start(node.scheduler()));
    guardDisk();
  }

  /// Starts only the work that keeps the disk from filling up, and its [Ballast].
  public void guardDisk() {
    diskTasks.forEach(task -> task.start(node.scheduler()));
  }

  private PeriodicTask task(String name, Supplier<Duration> interval, PeriodicTask.Step step) {
    return new PeriodicTask(
        name, node.clock(), interval, step, e -> LOG.debug("a step of repair was not done", e));
  }

  /// No directory lists the system range, and the one voter that a gateway knows may be gone.
  private void followSystemRange() {
    node.store().descriptor(RangeId.SYSTEM).ifPresent(node.sender().cache()::insert);
  }

  private void reclaim() {
    if (guard.isAnyDiskFull() && node.leadsSystemRange()) {
      makeRoom();
    }
  }

  /// One round of clearing dropped data for a full disk. Blocks.
  public void makeRoom() {
    node.makeRoom().run();
  }

  /// Checks a range now. Blocks.
  public ClusterReply check(long id, @Nullable NodeId trusted) throws InterruptedException {
    for (int tries = 1; ; tries++) {
      RangeReport range = CheckRounds.find(node.status().get(), id);
      if (range == null) {
        return new ClusterReply.Refused("there is no range " + id);
      }
      if (trusted != null && !RepairParts.voters(range).contains(trusted)) {
        return new ClusterReply.Refused("range " + id + " has no voter on " + trusted);
      }
      RangeCheck.Result result = rounds.check(range, trusted);
      if (result.outcome() != CheckOutcome.INCOMPLETE || tries == TRIES) {
        return new ClusterReply.RangeChecked(result.outcome().label(), result.detail());
      }
      RETRY.pause(node.clock());
    }
  }

  private void receive(NodeId from, byte[] payload, Transport.Reply reply) {
    ReplicaChecks checks = node.store().checks();
    switch (RepairMessage.decode(payload)) {
      case RepairMessage.Prepare it ->
          reply.ok(said(checks.prepare(it.range(), it.marker(), it.bytesPerSecond())).encode());
      case RepairMessage.Mark it -> later(reply, () -> said(checks.mark(it.range(), it.marker())));
      case RepairMessage.Collect it -> later(reply, () -> collect(checks.result(it.marker())));
      case RepairMessage.Full it -> guard.full(from, it.closed());
      case RepairMessage.Relieved _ -> guard.relieved(from);
      case RepairMessage.Pressure it -> guard.heard(from, it);
      case RepairMessage.Yes _,
          RepairMessage.No _,
          RepairMessage.Pending _,
          RepairMessage.Computed _ ->
          reply.error("not a request");
    }
  }

  private static RepairMessage said(boolean yes) {
    return yes ? new RepairMessage.Yes() : new RepairMessage.No();
  }

  private void later(Transport.Reply reply, Supplier<RepairMessage> answer) {
    node.scheduler()
        .spawn(
            "repair request",
            () -> {
              try {
                reply.ok(answer.get().encode());
              } catch (RuntimeException e) {
                reply.error(String.valueOf(e.getMessage()));
              }
            });
  }

  private RepairMessage collect(CompletableFuture<Optional<Checksum>> result) {
    try {
      return node.clock().await(result, COLLECT)
          ? result.join().<RepairMessage>map(RepairMessage.Computed::new).orElse(said(false))
          : new RepairMessage.Pending();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return said(false);
    }
  }

  RepairParts parts() {
    return node;
  }

  void setDamaged() {
    damaged = true;
    node.condition().setDamaged(true);
  }

  void setRebuilding(int replicas) {
    rebuilding = replicas;
    node.condition().setRebuilding(replicas > 0);
  }

  public long checks(CheckOutcome outcome) {
    return rounds.outcomes().getOrDefault(outcome.label(), 0L);
  }

  /// How often this node has seen replicas differ, confirmed or not.
  public long differences() {
    return rounds.differences();
  }

  /// Returns warnings for the operator about problems that do not stop the node.
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    if (!rounds.diverged().isEmpty()) {
      warnings.add("the replicas of ranges " + rounds.diverged() + " differ");
    }
    if (damaged) {
      warnings.add("a file of this node is corrupt");
    }
    if (rebuilding > 0) {
      warnings.add(rebuilding + " replicas of this node are being rebuilt");
    }
    if (guard.level().isAtLeast(DiskLevel.LOW)) {
      warnings.add("the disk of this node is " + (guard.level() == DiskLevel.LOW ? "low" : "full"));
    }
    if (guard.refusesWrites()) {
      warnings.add("writes are refused because disks are full");
    }
    return warnings;
  }

  @Override
  public void report(Scrape scrape) {
    scrape.counters(
        "massif_replica_checks_total",
        "Comparisons of a range's replicas that this node ran",
        "outcome",
        rounds.outcomes());
    scrape.gauge(
        "massif_diverged_ranges",
        "Ranges of the cluster whose replicas differ and were not repaired",
        rounds.diverged().size());
    scrape.flag("massif_store_damaged", "1 while the node runs with a corrupt file", damaged);
    scrape.gauge(
        "massif_replicas_rebuilding",
        "Replicas that were lost with a corrupt file and are not back yet",
        rebuilding);
    scrape.flag(
        "massif_disk_full",
        "1 while less than the disk's reserve is available",
        guard.level().isAtLeast(DiskLevel.FULL));
    scrape.gauge(
        "massif_replicas_paused",
        "Replicas that take no entries because the disk is full",
        guard.pausedReplicas());
    scrape.flag(
        "massif_writes_refused",
        "1 while this gateway refuses writes to some range with 53100",
        guard.refusesWrites());
  }

  @Override
  public void close() {
    tasks.forEach(PeriodicTask::close);
    diskTasks.forEach(PeriodicTask::close);
  }
}
