package io.massifdb.rangestore.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeEpoch;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.ReplicaDescriptor;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.replication.ProposalOutcome;
import io.massifdb.rangestore.replication.ReplicaChange;
import io.massifdb.rangestore.replication.ReplicaGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// Keys come back to a store while the replica that had them is still being removed.
class ReturningReplicaTest {
  private static final RangeId TABLE = new RangeId(100);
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

    // The installation of the merged range's snapshot does the same.
    WriteBatch snapshot = new WriteBatch();
    store.loop().absorptions().replace(TABLE, snapshot);
    snapshot.put(Family.DATA, TestCluster.key("merged").bytes(), TestCluster.key("v").bytes());
    store.engine.write(snapshot);
    store.engine.flush();
    busy.complete(null);
    cluster.await(removed::isDone);

    assertThat(store.content()).isEqualTo(Map.of("merged", "v"));
    store.crash();
    store.start();
    assertThat(store.content()).isEqualTo(Map.of("merged", "v"));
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
