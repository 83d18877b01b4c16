package io.massifdb.rangestore.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.RangeId;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ApplyQueueTest {
  private static final RangeId TABLE = new RangeId(4);

  @Test
  void aLoadIsAppliedApartFromShortWritesAndInOrder() {
    TestCluster cluster = new TestCluster(1, 3, LoopSettings.DEFAULT);
    for (TestStore store : cluster.stores) {
      store.bootstrap(TestCluster.descriptor(TABLE, "a", "z", 1, 2, 3));
    }
    cluster.stores.forEach(TestStore::start);
    TestStore first = cluster.leaseholder(TABLE);
    String large = "x".repeat(LoopSettings.DEFAULT.bulkApplyBytes());
    cluster.put(TABLE, "load", large);
    CompletableFuture<Void> busy = new CompletableFuture<>();
    first.loop().workers().bulkFor(TABLE).post(busy::join);
    var behind = cluster.propose(first, TABLE, "k=" + large);
    cluster.timeline.runFor(Duration.ofMillis(100));
    CompletableFuture<Void> other = new CompletableFuture<>();
    first.loop().workers().usualFor(TABLE).post(() -> other.complete(null));
    for (int i = 0; i < 40; i++) {
      behind = cluster.propose(first, TABLE, "k=" + i);
      cluster.timeline.runFor(Duration.ofMillis(10));
    }
    assertThat(other).isDone();
    assertThat(behind).as("no entry overtakes the load").isNotDone();

    busy.complete(null);
    cluster.await(behind::isDone);
    assertThat(first.content()).containsEntry("k", "39");
    first.loop().workers().bulkFor(TABLE).post(new CompletableFuture<Void>()::join);
    var afterwards = cluster.propose(first, TABLE, "k=back");
    cluster.timeline.runFor(Duration.ofMillis(100));
    assertThat(afterwards).as("short writes have left the bulk worker").isDone();
  }
}
