package io.massifdb.rangestore.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeEpoch;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.ReplicaDescriptor;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.raft.ConfigurationState;
import io.massifdb.rangestore.replication.ProposalOutcome;
import io.massifdb.rangestore.replication.ReplicaChange;
import io.massifdb.rangestore.replication.ReplicaGroup;
import io.massifdb.rangestore.snapshot.SnapshotPart;
import io.massifdb.rangestore.snapshot.StagedSnapshot;
import io.massifdb.testkit.MemoryEngine;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// Keys come back to a store while a worker has yet to write or delete them.
class ReturningReplicaTest {
  private static final RangeId TABLE = new RangeId(100);
  private static final RangeId MERGED = new RangeId(101);
  private static final RangeId OTHER = new RangeId(102);
  private static final RangeDescriptor ALONE = TestCluster.descriptor(TABLE, "a", "z", 1);

  private final TestCluster cluster = new TestCluster(1, 2, LoopSettings.DEFAULT);
  private int changes;

  @Test
  void theOldReplicasCleanUpDoesNotDeleteTheNewOnesData() {
    cluster.store(1).bootstrap(ALONE);
    cluster.stores.forEach(TestStore::start);
    cluster.put(TABLE, "kept", "v");
    change(ReplicaChange.Kind.ADD_LEARNER, 2);
    assertThat(cluster.agreed(1, 2)).containsKey("kept");

    // A large entry moves the old replica to the bulk worker, which then has other work.
    TestStore second = cluster.store(2);
    cluster.put(TABLE, "load", "x".repeat(LoopSettings.DEFAULT.bulkApplyBytes()));
    cluster.put(TABLE, "load", "small");
    assertThat(cluster.agreed(1, 2)).containsEntry("load", "small");
    CompletableFuture<Void> busy = new CompletableFuture<>();
    second.loop().workers().bulkFor(TABLE).post(busy::join);

    change(ReplicaChange.Kind.REMOVE, 2);
    change(ReplicaChange.Kind.ADD_LEARNER, 3);
    cluster.timeline.runFor(Duration.ofSeconds(3));
    busy.complete(null);
    cluster.timeline.runFor(Duration.ofSeconds(3));
    cluster.put(TABLE, "later", "v");
    cluster.await(() -> second.content().containsKey("later"));

    assertThat(second.group(TABLE).replicaId()).isEqualTo(3);
    assertThat(second.content()).isEqualTo(Map.of("kept", "v", "load", "small", "later", "v"));
  }

  @Test
  void norDoesItDeleteTheDataOfARangeThatHasAbsorbedIt() {
    TestStore store = cluster.store(1);
    store.bootstrap(ALONE);
    cluster.stores.forEach(TestStore::start);
    cluster.put(TABLE, "old", "v");
    CompletableFuture<Void> busy = new CompletableFuture<>();
    store.loop().workers().usualFor(TABLE).post(busy::join);
    CompletableFuture<Void> removed = store.group(TABLE).destroy(true);
    cluster.await(() -> store.loop().group(TABLE).isEmpty());

    store
        .loop()
        .absorptions()
        .install(
            snapshot(MERGED, "A", "z", Optional.of(TABLE)),
            first -> {
              first.put(
                  Family.DATA, TestCluster.key("merged").bytes(), TestCluster.key("v").bytes());
              store.engine.write(first);
              store.engine.flush();
            });
    busy.complete(null);
    cluster.await(removed::isDone);

    assertThat(store.content()).isEqualTo(Map.of("merged", "v"));
    store.crash();
    store.start();
    assertThat(store.content()).isEqualTo(Map.of("merged", "v"));
  }

  /// The merged range was split again, so its snapshot deletes more than it brings.
  @Test
  void noSnapshotEntersTheSpanOfAnAbsorbedReplicaBeforeThatIsDeleted() {
    TestStore store = cluster.store(1);
    store.bootstrap(ALONE);
    cluster.stores.forEach(TestStore::start);
    cluster.put(TABLE, "old", "v");
    SnapshotPart.Begin rest = snapshot(OTHER, "m", "z", Optional.empty());

    store
        .loop()
        .absorptions()
        .install(
            snapshot(MERGED, "A", "m", Optional.of(TABLE)),
            first -> {
              cluster.await(store.group(TABLE).destroy(true)::isDone);
              assertThat(store.loop().opening().admits(rest)).isFalse();
              store.engine.write(first);
            });

    cluster.await(() -> store.loop().opening().admits(rest));
  }

  @Test
  void noSnapshotEntersTheSpanOfALostStateThatIsComingBack() {
    RangeDescriptor shared = TestCluster.descriptor(TABLE, "a", "z", 1, 2, 3);
    TestCluster three = new TestCluster(1, 3, LoopSettings.DEFAULT);
    three.stores.forEach(store -> store.bootstrap(shared));
    three.stores.forEach(TestStore::start);
    three.put(TABLE, "kept", "v");
    three.agreed(1, 2, 3);
    TestStore store = three.store(1);
    store.crash();
    store.engine = new MemoryEngine();
    store.start();
    CompletableFuture<Void> busy = new CompletableFuture<>();
    store.loop().workers().usualFor(TABLE).post(busy::join);
    three.await(() -> store.loop().opening().lostState().isUnderWay(TABLE));

    SnapshotPart.Begin splitOff = snapshot(OTHER, "m", "z", Optional.empty());
    assertThat(store.loop().opening().admits(splitOff)).isFalse();

    // From then on the replica shows its span, which the factory of this test does not look at.
    busy.complete(null);
    three.await(() -> store.loop().opening().admits(splitOff));
    assertThat(store.content()).containsKey("kept");
  }

  @Test
  void aSnapshotKeepsItsSpanWhileANarrowerOneWaitsBehindIt() throws IOException {
    TestStore store = cluster.store(1);
    store.start();
    CompletableFuture<Void> busy = new CompletableFuture<>();
    store.loop().workers().usualFor(TABLE).post(busy::join);
    receive(store, "wide", snapshot(TABLE, "a", "z", Optional.empty()));
    receive(store, "narrow", snapshot(TABLE, "a", "m", Optional.empty()));

    assertThat(store.loop().opening().admits(snapshot(OTHER, "m", "z", Optional.empty())))
        .isFalse();
  }

  @Test
  void aMergeWaitsUntilTheAbsorbedReplicaHasReadItsSnapshot() throws IOException {
    TestStore store = cluster.store(1);
    store.start();
    CompletableFuture<Void> busy = new CompletableFuture<>();
    store.loop().workers().usualFor(TABLE).post(busy::join);
    receive(store, "right", snapshot(TABLE, "a", "z", Optional.empty()));
    CompletableFuture<Void> reloading = new CompletableFuture<>();
    store.machines.get(TABLE).reloading = reloading;
    busy.complete(null);
    cluster.timeline.runFor(Duration.ofMillis(100));

    Absorptions absorptions = store.loop().absorptions();
    store.scheduler.spawn("merge", () -> absorptions.take(ALONE, new WriteBatch()));
    cluster.timeline.runFor(Duration.ofMillis(100));
    assertThat(absorptions.of(TABLE)).isEmpty();

    reloading.complete(null);
    cluster.await(() -> absorptions.of(TABLE).isPresent());
  }

  /// Hands an empty snapshot from the second store to the loop.
  private void receive(TestStore store, String file, SnapshotPart.Begin begin) throws IOException {
    StagedSnapshot staged = new StagedSnapshot(store.disk, "snapshots/" + file, begin);
    CompletableFuture<Boolean> taken = new CompletableFuture<>();
    store.loop().post(() -> taken.complete(store.loop().opening().receive(new NodeId(2), staged)));
    cluster.timeline.runFor(Duration.ofMillis(100));
    assertThat(taken).isCompletedWithValue(true);
  }

  /// Describes a snapshot for the first store.
  private static SnapshotPart.Begin snapshot(
      RangeId range, String from, String to, Optional<RangeId> absorbed) {
    ConfigurationState members = ConfigurationState.of(List.of(1L, 2L), List.of());
    RangeDescriptor descriptor = TestCluster.descriptor(range, from, to, 1, 2);
    return new SnapshotPart.Begin(
        range, 2, 1, 6, 20, 6, members, descriptor, List.of(), absorbed, 0);
  }

  /// Adds or removes a learner on the second store.
  private void change(ReplicaChange.Kind kind, long replicaId) {
    List<ReplicaDescriptor> replicas = new ArrayList<>(ALONE.replicas());
    if (kind == ReplicaChange.Kind.ADD_LEARNER) {
      replicas.add(new ReplicaDescriptor(new NodeId(2), replicaId, true));
    }
    RangeDescriptor after =
        new RangeDescriptor(
            TABLE, ALONE.span(), replicas, replicaId + 1, new RangeEpoch(1, ++changes + 1));
    ReplicaGroup leader = cluster.leaseholder(TABLE).group(TABLE);
    CompletableFuture<ProposalOutcome> outcome =
        leader.changeReplicas(
            leader.term(), List.of(new ReplicaChange(kind, replicaId)), MapMachine.members(after));
    cluster.await(outcome::isDone);
    assertThat(outcome.join()).isInstanceOf(ProposalOutcome.Applied.class);
    cluster.timeline.runFor(Duration.ofMillis(100));
  }
}
