package io.massifdb.server.command;

import io.massifdb.cluster.membership.Identity;
import io.massifdb.cluster.membership.IdentityFile;
import io.massifdb.cluster.membership.KnownCluster;
import io.massifdb.cluster.membership.KnownClusterFile;
import io.massifdb.cluster.recovery.RecoveryPlan;
import io.massifdb.cluster.recovery.Survey;
import io.massifdb.cluster.version.StoreFormat;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.encryption.EncryptedDisk;
import io.massifdb.kvapi.encryption.KeyRing;
import io.massifdb.kvapi.seam.Disk;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.rangestore.Store;
import io.massifdb.rangestore.engine.EngineFolder;
import io.massifdb.rangestore.engine.Folders;
import io.massifdb.rangestore.engine.RocksEngine;
import io.massifdb.rangestore.engine.RocksSettings;
import io.massifdb.rangestore.log.FileDisk;
import io.massifdb.rangestore.log.LogSettings;
import io.massifdb.rangestore.log.RaftLogStore;
import io.massifdb.rangestore.recovery.StoppedStore;
import io.massifdb.server.recovery.CatalogRecovery;
import io.massifdb.server.recovery.SystemRangeRepair;
import io.massifdb.server.seam.SecureRandomSource;
import io.massifdb.server.seam.SystemClock;
import io.massifdb.server.seam.VirtualThreadScheduler;
import io.massifdb.server.security.encryption.KeySource;
import io.massifdb.server.security.encryption.StoreEncryption;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// The data directory of a surviving node, locked. All work is done on a copy of its engine and its
/// Raft log, and a recovery puts that in their place:
///
/// ```
/// recovery/            the copy; deleted at any time while it has no file READY
/// recovery.plan        a recovery has begun: the node does not start
/// recovery/READY       the copy is rewritten, and is moved into place
/// before-recovery.ID/  what it replaced and any damaged engines, for the operator to delete
/// identity             has the new cluster id: done
/// ```
final class StoppedNode implements AutoCloseable {
  private static final String PLAN = "recovery.plan";
  private static final String ENGINE = "engine";

  private final Path data;
  private final Path copy;
  private final DataDirectory lock;
  private final Disk disk;
  private final @Nullable KeyRing ring;

  StoppedNode(Path directory, @Nullable KeySource storeKey) throws IOException {
    this.data = directory.toAbsolutePath();
    if (!DataDirectory.isMember(data)
        || (!Files.isDirectory(data.resolve(Store.LOG_DIRECTORY)) && !hasPlan(data))) {
      throw new IllegalStateException(
          directory + " is not the data directory of a node that has run");
    }
    this.copy = data.resolve("recovery");
    this.ring = StoreEncryption.ringOf(data, storeKey, new SecureRandomSource());
    this.disk = EncryptedDisk.over(new FileDisk(data), ring);
    this.lock = DataDirectory.lock(data);
  }

  static boolean hasPlan(Path data) {
    return Files.exists(data.resolve(PLAN));
  }

  Path planFile() {
    return data.resolve(PLAN);
  }

  Identity identity() {
    return new IdentityFile(disk).read().orElseThrow();
  }

  /// Changes nothing.
  Survey survey() throws IOException {
    if (hasPlan(data)) {
      throw new IllegalStateException(
          "a recovery of " + data + " has begun: run that command again");
    }
    int format = new StoreFormat(disk, data.toString()).check();
    KnownCluster known = new KnownClusterFile(disk).read();
    try {
      return onCopy((store, _) ->
          CatalogRecovery.survey(identity(), known, format, System.currentTimeMillis(), store));
    } finally {
      Folders.delete(copy);
    }
  }

  private <T> T onCopy(BiFunction<StoppedStore, Engine, T> work) throws IOException {
    new EngineFolder(data).finishExchange();
    Folders.delete(copy);
    Folders.copy(data.resolve(ENGINE), copy.resolve(ENGINE));
    Folders.copy(data.resolve(Store.LOG_DIRECTORY), copy.resolve(Store.LOG_DIRECTORY));
    AtomicReference<@Nullable String> failure = new AtomicReference<>();
    T result;
    try (SystemClock clock = new SystemClock();
        RocksEngine engine = RocksEngine.open(copy.resolve(ENGINE), RocksSettings.DEFAULT, ring);
        RaftLogStore log =
            RaftLogStore.open(
                EncryptedDisk.over(new FileDisk(copy), ring),
                Store.LOG_DIRECTORY,
                LogSettings.DEFAULT,
                new VirtualThreadScheduler(),
                (message, _) -> failure.set(message))) {
      result = work.apply(new StoppedStore(identity().self(), engine, log, disk, clock), engine);
    }
    if (failure.get() != null) {
      throw new IOException(failure.get());
    }
    return result;
  }

  boolean hasApplied(RecoveryPlan plan) {
    return identity().clusterId().equals(plan.newClusterId());
  }

  /// Rewrites the copy, and then binds the directory to the plan. May be repeated.
  void prepare(RecoveryPlan plan) throws IOException {
    if (hasPlan(data) && !Arrays.equals(Files.readAllBytes(planFile()), plan.file())) {
      throw new IllegalStateException(
          "another recovery of " + data + " has begun: apply " + planFile());
    }
    if (hasApplied(plan) || (hasPlan(data) && Files.exists(copy.resolve("READY")))) {
      return;
    }
    NodeId node = identity().self();
    if (!identity().clusterId().equals(plan.oldClusterId()) || !plan.survivors().contains(node)) {
      throw new IllegalStateException(data + " is not one of the plan's surviving nodes");
    }
    if (!onCopy((store, engine) -> rewrite(plan, node, store, engine))) {
      Folders.delete(copy);
      throw new IllegalStateException(
          "the node of " + data + " has run since it was collected: collect and plan again");
    }
    Folders.write(planFile(), plan.file());
    Folders.write(copy.resolve("READY"), new byte[0]);
  }

  private static boolean rewrite(
      RecoveryPlan plan, NodeId node, StoppedStore store, Engine engine) {
    if (!store.isAsSurveyed(plan.survey(node).replicas())) {
      return false;
    }
    store.rewrite(plan.ranges());
    SystemRangeRepair.apply(plan, node, engine);
    return true;
  }

  /// After [#prepare]. May be repeated.
  void apply(RecoveryPlan plan, String report) throws IOException {
    if (hasApplied(plan)) {
      return;
    }
    Path before =
        Files.createDirectories(
            data.resolve("before-recovery." + plan.newClusterId().substring(0, 8)));
    for (String name : List.of("identity", "cluster", "format")) {
      if (Files.exists(data.resolve(name)) && !Files.exists(before.resolve(name))) {
        Folders.write(before.resolve(name), Files.readAllBytes(data.resolve(name)));
      }
    }
    // The report quotes the bounds of ranges, which are keys of rows.
    if (ring == null) {
      Folders.write(before.resolve("report.txt"), report.getBytes(StandardCharsets.UTF_8));
    }
    // This build has written the copy, and the survivors cannot wait for the lost majority.
    new StoreFormat(disk, data.toString()).mark(StoreFormat.LEAST_WRITTEN);
    // The damaged engines may hold the last copy of a range that now starts empty.
    new EngineFolder(data).moveKeptTo(before);
    for (String name : List.of(ENGINE, Store.LOG_DIRECTORY)) {
      if (Files.exists(copy.resolve(name))) {
        if (Files.exists(data.resolve(name))) {
          Folders.move(data.resolve(name), before.resolve(name));
        }
        Folders.move(copy.resolve(name), data.resolve(name));
      }
    }
    new KnownClusterFile(disk).write(plan.known());
    Identity old = identity();
    new IdentityFile(disk).write(new Identity(plan.newClusterId(), old.self(), old.founders()));
  }

  /// After [#apply]: the node may start.
  void finish() throws IOException {
    Folders.delete(copy);
    Files.deleteIfExists(planFile());
    disk.syncDirectory("");
  }

  @Override
  public void close() {
    lock.close();
  }
}
