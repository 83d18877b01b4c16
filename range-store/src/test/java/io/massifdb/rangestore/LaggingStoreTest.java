package io.massifdb.rangestore;

import static io.massifdb.rangestore.StoreWorld.key;
import static io.massifdb.rangestore.VoterChangeWorld.TABLES;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.Request;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/// One replica of a store applies a split or a merge seconds late, while the rest of that store
/// goes on.
class LaggingStoreTest {
  private static final List<Integer> ALL = List.of(2, 3, 4);
  private static final Duration LAG = Duration.ofSeconds(5);

  /// The first range that is split off. It has another apply worker than the tables' first range.
  private static final RangeId RIGHT = new RangeId(101);

  private final VoterChangeWorld w = new VoterChangeWorld(1, 4);
  private final int number = w.leaseholder(TABLES) == 4 ? 3 : 4;
  private final StoreWorld.Node lagging = w.node(number);
  private final CompletableFuture<Void> busy = new CompletableFuture<>();

  @Test
  void aLateSplitDoesNotOverwriteASnapshotOfItsRightSide() {
    holdWorker(TABLES, () -> !descriptor(TABLES).span().contains(key("x")));
    // A snapshot from before the first write would be the same as what the split writes.
    store().pause(Set.of(RIGHT));
    perform(new Request.Split(key("m")));
    w.serves("2");
    store().pause(Set.of());
    w.world.timeline.runFor(LAG);
    busy.complete(null);
    w.world.timeline.runFor(Duration.ofSeconds(1));

    w.crash(number);
    w.start(number);
    w.settles(RIGHT, 2, 3, 4);
    w.serves("2+");
  }

  @Test
  void aFrozenReplicaWaitsForItsMergeAlthoughTheRangeWasSplitAtTheSameKeyAgain() {
    perform(new Request.Split(key("m")));
    // The store flushes its engine to confirm the merge, and gets no further entries of it.
    lagging.engine.beforeCall(() -> {
      if (Thread.currentThread().getName().contains("merge of")) {
        store().pause(Set.of(TABLES));
      }
    });
    perform(new Request.Merge(key("a")));
    perform(new Request.Split(key("m")));
    w.world.timeline.runFor(LAG);
    assertThat(descriptor(TABLES)).as("the lagging one").isNotEqualTo(w.descriptor(TABLES));

    store().pause(Set.of());
    w.world.timeline.runFor(LAG);
    w.serves("2");
    w.settles(TABLES, 2, 3, 4);
    assertThat(w.holders(RIGHT)).isEmpty();
  }

  @Test
  void theSnapshotOfAMergedRangeAlsoEndsWhatAnOutdatedReplicaSplitsOffMeanwhile() {
    perform(new Request.Split(key("m")));
    holdWorker(RIGHT, () -> true);
    w.serves("2");
    perform(new Request.Split(key("t")));
    List<Integer> others = ALL.stream().filter(node -> node != number).toList();
    for (String inRange : List.of("a", "m", "t")) {
      w.move(key(inRange), ALL, others);
    }
    w.world.timeline.runFor(Duration.ofSeconds(1));
    perform(new Request.Merge(key("m")));
    perform(new Request.Merge(key("a")));
    w.begin(VoterChangeWorld.change(key("a"), others, ALL));
    w.world.timeline.runFor(Duration.ofSeconds(2));
    busy.complete(null);
    w.move(key("a"), others, ALL);
    w.world.timeline.runFor(LAG);

    perform(new Request.TransferLease(key("a"), lagging.id));
    assertThat(w.leaseholder(TABLES)).isEqualTo(number);
    w.serves("2+");
    assertThat(store().descriptors())
        .filteredOn(range -> !range.id().isReserved())
        .containsExactly(w.descriptor(TABLES));
  }

  /// While the condition holds, the range's apply worker waits for `busy` before it writes.
  private void holdWorker(RangeId range, BooleanSupplier condition) {
    String worker = "/raft-apply-" + range.value() % w.world.loop.applyWorkers();
    lagging.engine.beforeCall(() -> {
      if (Thread.currentThread().getName().endsWith(worker) && condition.getAsBoolean()) {
        busy.join();
      }
    });
  }

  private void perform(Request request) {
    assertThat(w.ask(request)).isInstanceOf(Answer.Done.class);
    w.world.timeline.runFor(Duration.ofMillis(500));
  }

  private Store store() {
    return Objects.requireNonNull(lagging.store);
  }

  private RangeDescriptor descriptor(RangeId range) {
    return store().descriptor(range).orElseThrow();
  }
}
