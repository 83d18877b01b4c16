package io.massifdb.cluster.repair;

import io.massifdb.cluster.membership.ClusterReply.RangeReport;
import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.cluster.membership.KnownClusterFile;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.ReplicaDescriptor;
import io.massifdb.kvapi.encryption.KeyRing;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Disk;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.rangestore.engine.EngineFailure;
import io.massifdb.rangestore.engine.EngineFolder;
import io.massifdb.rangestore.engine.Folders;
import io.massifdb.rangestore.engine.RocksEngine;
import io.massifdb.rangestore.engine.RocksSettings;
import io.massifdb.rangestore.recovery.Salvage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The way of a node's engine from a failed checksum back to health.
///
/// ```
/// a read, a compaction or the opening fails -> the folder is marked, the leases go
/// the node starts again                     -> Salvage into a new engine
/// leaders send the lost replicas            -> the old files are deleted
/// ```
///
/// An engine in which the only replica of a range is damaged stays as it is. Thread-safe.
public final class StoreRepair {
  private static final Logger LOG = LoggerFactory.getLogger(StoreRepair.class);
  private static final Duration LOOK = Duration.ofSeconds(1);
  private static final Backoff RETRY = Backoff.constant("store-repair", LOOK);
  private static final Backoff READERS = Backoff.constant("engine-readers", LOOK.dividedBy(10));
  private static final Duration HAND_OVER = Duration.ofSeconds(1);
  private static final int LOOKS_PER_STATUS = 10;
  private static final int READER_LOOKS = 100;

  private final EngineFolder folder;
  private final Disk disk;
  private final Clock clock;
  private final CompletableFuture<String> damage = new CompletableFuture<>();
  private volatile boolean hopeless;
  private volatile boolean closed;

  public StoreRepair(Path data, Disk disk, Clock clock) {
    this.folder = new EngineFolder(data);
    this.disk = disk;
    this.clock = clock;
  }

  /// Repairs the engine first if it is known or found to be damaged.
  public RocksEngine open(RocksSettings settings) throws IOException {
    return open(settings, null);
  }

  /// @param ring the keys of an encrypted engine
  public RocksEngine open(RocksSettings settings, @Nullable KeyRing ring) throws IOException {
    folder.finishExchange();
    if (folder.isMarked()) {
      salvage(settings, ring);
    }
    RocksEngine engine;
    try {
      engine = RocksEngine.open(folder.path(), settings, ring);
    } catch (EngineFailure e) {
      if (!e.isCorruption() || hopeless) {
        throw e;
      }
      LOG.error("the engine does not open", e);
      salvage(settings, ring);
      engine = RocksEngine.open(folder.path(), settings, ring);
    }
    engine.onCorruption(this::found);
    return engine;
  }

  private void found(EngineFailure failure) {
    if (damage.complete(String.valueOf(failure.getMessage()))) {
      LOG.error("a file of this node is corrupt", failure);
      try {
        folder.setMark();
      } catch (IOException e) {
        hopeless = true;
        LOG.error("the engine cannot be marked for repair", e);
      }
    }
  }

  /// Names the corrupt file as the cause of a failure, if one was found. Once a compaction has met
  /// it, every write fails, and the node stops before it has handed over its leases.
  public String explain(String failure) {
    return damage.isDone() ? "a file is corrupt: " + failure : failure;
  }

  /// Whether a new start of the node may help.
  public boolean wantsRestart() {
    return damage.isDone() && !hopeless;
  }

  private void salvage(RocksSettings settings, @Nullable KeyRing ring) throws IOException {
    Path copy = folder.emptyCopy();
    long began = clock.monotonicNanos();
    try (RocksEngine damaged = openDamaged(settings, ring)) {
      Salvage salvage = damaged == null ? null : Salvage.survey(damaged, disk).orElse(null);
      String obstacle = obstacle(salvage);
      if (obstacle != null) {
        LOG.error("the damaged engine stays as it is: {}", obstacle);
        hopeless = true;
        folder.removeMark();
        return;
      }
      try (RocksEngine fresh = RocksEngine.open(copy, settings, ring)) {
        if (salvage != null) {
          salvage.copyTo(fresh);
        }
      }
      LOG.warn(
          "the damaged engine was replaced: kept_replicas={} lost={} millis={}",
          salvage == null ? 0 : salvage.soundReplicas(),
          salvage == null ? "all" : salvage.lost().stream().map(RangeDescriptor::id).toList(),
          (clock.monotonicNanos() - began) / 1_000_000);
    }
    folder.exchange();
  }

  private @Nullable RocksEngine openDamaged(RocksSettings settings, @Nullable KeyRing ring) {
    try {
      return RocksEngine.openDamaged(folder.path(), settings, ring);
    } catch (EngineFailure e) {
      if (!e.isLossOfData()) {
        throw e;
      }
      LOG.error("nothing of the engine can be read", e);
      return null;
    }
  }

  private @Nullable String obstacle(@Nullable Salvage salvage) throws IOException {
    RangeDescriptor system = new KnownClusterFile(disk).read().systemRange();
    if (salvage == null
        ? system == null || isOnlyCopy(system)
        : salvage.lost().stream().anyMatch(StoreRepair::isOnlyCopy)) {
      return "no other node has a replica of what is damaged; restore a backup";
    }
    long needed = folder.bytes();
    return disk.space().filter(space -> space.availableBytes() < needed).isPresent()
        ? "its repair needs %d MiB of free space".formatted(needed >> 20)
        : null;
  }

  private static boolean isOnlyCopy(RangeDescriptor range) {
    return range.replicas().stream().filter(replica -> !replica.learner()).count() < 2;
  }

  /// Blocks as long as the node runs.
  ///
  /// @param stop ends this run of the node, with the reason
  public void watch(Repairs repairs, Consumer<String> stop) {
    try {
      boolean keepsFiles = true;
      for (int look = 1; !closed; look++) {
        boolean asksOthers = look % LOOKS_PER_STATUS == 0;
        keepsFiles =
            keepsFiles
                && !isDone(() -> folder.kept().isEmpty() || finishRebuilding(repairs, asksOthers));
        if (clock.await(damage, LOOK) && !closed && isDone(() -> prepareForRestart(repairs))) {
          stop.accept(explain(damage.join()));
          return;
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private interface Step {
    boolean run() throws IOException, InterruptedException;
  }

  /// A disk that has corrupted a file may fail again, which must not end the watch.
  private boolean isDone(Step step) throws InterruptedException {
    try {
      return step.run();
    } catch (IOException | RuntimeException e) {
      if (!closed) {
        LOG.warn("a step of this node's repair failed and is tried again", e);
        RETRY.pause(clock);
      }
      return false;
    }
  }

  /// Hands over leases and returns whether the node may stop. Until then it still votes, and serves
  /// the data that only it has.
  private boolean prepareForRestart(Repairs repairs) throws InterruptedException {
    RepairParts node = repairs.parts();
    repairs.setDamaged();
    Set<NodeId> down = node.health().liveness().down();
    var _ = node.store().handOverLeases(HAND_OVER, target -> !down.contains(target));
    if (wantsRestart()) {
      // Each node reports its damage before it asks, so of two damaged nodes at least one sees the
      // other.
      Set<NodeId> unsound = unsound(down, node.status().get());
      if (node.store().descriptors().stream().allMatch(it -> canSpare(it, node.self(), unsound))) {
        return true;
      }
    }
    RETRY.pause(clock);
    return false;
  }

  /// Returns the nodes whose replicas may be missing or corrupt. A silent node may be repairing
  /// itself.
  static Set<NodeId> unsound(Set<NodeId> down, StatusReport status) {
    Set<NodeId> unsound = new TreeSet<>(down);
    unsound.addAll(status.unreachable());
    status
        .nodes()
        .forEach((node, said) -> {
          if (said.damaged() || said.rebuilding()) {
            unsound.add(node);
          }
        });
    return unsound;
  }

  static boolean canSpare(RangeDescriptor range, NodeId self, Set<NodeId> unsound) {
    List<NodeId> voters =
        range.replicas().stream().filter(it -> !it.learner()).map(ReplicaDescriptor::node).toList();
    return 2 * voters.stream().filter(it -> !it.equals(self) && !unsound.contains(it)).count()
        > voters.size();
  }

  private boolean finishRebuilding(Repairs repairs, boolean asksOthers) throws IOException {
    RepairParts node = repairs.parts();
    Map<RangeId, Long> lost = node.store().replicasWithoutState();
    repairs.setRebuilding(lost.size());
    if (lost.isEmpty()) {
      for (Path kept : folder.kept()) {
        Folders.delete(kept);
      }
      LOG.warn("all replicas of this node are rebuilt, and the damaged files are deleted");
    } else if (asksOthers) {
      List<RangeReport> led =
          node.status().get().ranges().stream()
              .filter(range -> range.leaseholder() != null)
              .toList();
      lost.forEach((range, replicaId) -> {
        if (hasLeft(range, node.self(), led)) {
          node.store().forgetReplicaWithoutState(range, replicaId);
        }
      });
    }
    return lost.isEmpty();
  }

  /// Whether the range has moved away from the node, or was merged into another.
  private static boolean hasLeft(RangeId id, NodeId self, List<RangeReport> led) {
    Key covered = Key.MIN;
    for (RangeReport range : led) {
      if (range.id() == id.value()) {
        return !range.replicas().contains(self);
      }
      covered = range.start().equals(covered) ? range.end() : covered;
    }
    return covered.equals(Key.MAX);
  }

  /// An engine that is closed under a reader keeps its folder locked against the next run.
  public void awaitReaders(RocksEngine engine) {
    try {
      for (int i = 0; i < READER_LOOKS && damage.isDone() && engine.isInUse(); i++) {
        READERS.pause(clock);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  public void close() {
    closed = true;
  }
}
