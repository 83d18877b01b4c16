package io.massifdb.rangestore.replica;

import static io.massifdb.rangestore.replica.ReplicaHarness.NEVER;
import static io.massifdb.rangestore.replica.ReplicaHarness.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.CommitForm;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeEpoch;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.engine.DamagedEngine;
import io.massifdb.rangestore.intents.IntentCursor;
import io.massifdb.rangestore.intents.IntentIndex;
import io.massifdb.rangestore.log.LogSettings;
import io.massifdb.rangestore.log.RaftLogStore;
import io.massifdb.rangestore.loop.RaftLoop;
import io.massifdb.rangestore.loop.StoredGroups;
import io.massifdb.rangestore.mvcc.MvccReader;
import io.massifdb.rangestore.mvcc.MvccWriter;
import io.massifdb.rangestore.recovery.RangePlan;
import io.massifdb.rangestore.recovery.Salvage;
import io.massifdb.rangestore.recovery.StoppedStore;
import io.massifdb.rangestore.recovery.SurveyedReplica;
import io.massifdb.rangestore.recovery.UnfinishedTransaction;
import io.massifdb.rangestore.replica.ReplicaHarness.Client;
import io.massifdb.rangestore.state.Command;
import io.massifdb.rangestore.state.MergeChange;
import io.massifdb.testkit.MemoryEngine;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedDisk;
import io.massifdb.testkit.SimulatedScheduler;
import io.massifdb.testkit.Timeline;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What salvage and the recovery from a lost majority make of the engine of a stopped store.
@Timeout(20)
class OfflineRecoveryTest {
  private final ReplicaHarness h = new ReplicaHarness();
  private final SimulatedDisk disk = new SimulatedDisk();
  private final Timeline timeline = new Timeline(new SeededRandom(1));

  private RangeDescriptor range(String key) {
    return h.at(key(key)).state().descriptor();
  }

  /// Adds the Raft state, which the groups of the harness do not store.
  private Engine stopped() {
    WriteBatch batch = new WriteBatch();
    h.replicas.values().forEach(it -> RaftLoop.writeFirstState(it.state().descriptor(), 1, batch));
    h.engine.write(batch);
    return h.engine;
  }

  private RaftLogStore log() throws IOException {
    return RaftLogStore.open(
        disk,
        "raft",
        LogSettings.DEFAULT,
        new SimulatedScheduler(timeline, "n1"),
        (message, cause) -> {
          throw new AssertionError(message, cause);
        });
  }

  private StoppedStore open(Engine engine, RaftLogStore log) throws IOException {
    return new StoppedStore(new NodeId(1), engine, log, disk, h.clock);
  }

  private static List<String> values(StoppedStore store) {
    return store.values(KeySpan.ALL).stream().map(it -> ReplicaHarness.text(it.value())).toList();
  }

  @Test
  void salvageGivesUpBothSidesOfAMergeAndCopiesTheRestInFull() throws IOException {
    h.ask(new Request.Split(key("f")));
    List<String> sound = List.of("1".repeat(600_000), "2".repeat(600_000), "3");
    for (int i = 0; i < sound.size(); i++) {
      h.write("a" + i, sound.get(i));
    }
    h.write("g", "left");
    h.write("x", "right");
    Replica right = h.at(key("x"));
    right
        .proposer()
        .propose(
            Objects.requireNonNull(right.leaseStates().current(Duration.ofSeconds(1))),
            range("x").epoch(),
            new MvccWriter(),
            Command.Effects.merge(new MergeChange.Freeze(range("g").id(), h.allocate())))
        .join();

    Salvage salvage = Salvage.survey(DamagedEngine.at(key("x"), stopped()), disk).orElseThrow();
    Engine fresh = new MemoryEngine();
    salvage.copyTo(fresh);

    assertThat(salvage.lost()).containsExactlyInAnyOrder(range("g"), range("x"));
    assertThat(StoredGroups.all(fresh)).containsExactly(range("a").id());
    assertThat(values(open(fresh, log())).equals(sound)).as("exactly the sound rows").isTrue();
  }

  /// The node stopped after its log recorded the removal, and before the engine did.
  @Test
  void aDestroyedReplicaDoesNotComeBack() throws IOException {
    h.write("a", "kept");
    h.write("x", "stale");
    RaftLogStore log = log();
    log.create(range("x").id(), 1, 10, 5);
    log.destroy(range("x").id(), 1, () -> {});
    log.close();

    StoppedStore store = open(stopped(), log());

    assertThat(store.survey()).extracting(SurveyedReplica::descriptor).containsExactly(range("a"));
    assertThat(values(store)).containsExactly("kept");
  }

  /// Another survivor knows of a split inside a run, and has only the left side.
  @Test
  void aStaleReplicaKeepsTheIntentsOfARunThatLieInItsPart() throws IOException {
    Client client = h.begin();
    client.batch(new CommitForm.Pending(), client.put("a", "anchor"));
    List<Key> keys = IntStream.range(100, 200).mapToObj(row -> key("x" + row)).toList();
    client.send(
        new Request.WriteRun(
            keys.stream()
                .<Request.Write>map(
                    key -> new Request.Put(key, new byte[1], ++client.sequence, null))
                .toList()));
    assertThat(h.at(key("x")).intentIndex().runs().size()).isOne();
    StoppedStore store = open(stopped(), log());
    List<SurveyedReplica> replicas = new ArrayList<>(store.survey());
    replicas.add(leftSideOnNode2(replicas.getLast(), keys.get(40)));

    store.rewrite(RangePlan.of(replicas, new TreeSet<>(List.of(new NodeId(1), new NodeId(2)))));

    KeySpan all = new KeySpan(key("m"), Key.MAX);
    IntentIndex index = new IntentIndex();
    index.rebuild(h.engine, all);
    List<Key> kept = new ArrayList<>();
    try (IntentCursor cursor = new MvccReader(h.engine, index).intentsIn(all)) {
      while (cursor.advance()) {
        kept.add(cursor.key());
      }
    }
    assertThat(kept).isEqualTo(keys.subList(40, 100));
  }

  private static SurveyedReplica leftSideOnNode2(SurveyedReplica stale, Key end) {
    RangeDescriptor old = stale.descriptor();
    RangeDescriptor left =
        new RangeDescriptor(
            old.id(),
            new KeySpan(old.span().start(), end),
            old.replicas(),
            old.nextReplicaId(),
            new RangeEpoch(old.epoch().configuration(), old.epoch().span() + 1));
    return new SurveyedReplica(
        new NodeId(2), left, 2, stale.members(), stale.tail(), false, stale.closed(), List.of());
  }

  @Test
  void theSurveyNamesTheWritesThatACommitHasInOtherRanges() throws IOException {
    Client staged = h.begin();
    Request.Put here = staged.put("a", "1");
    staged.stage(List.of(here, staged.put("y", "1")), here);
    Client committed = h.begin();
    committed.batch(new CommitForm.Pending(), committed.put("b", "2"), committed.put("d", "2"));
    Timestamp at = h.allocate();
    committed.end(new CommitForm.Commit(at, List.of(KeySpan.of(key("z"))), NEVER));

    assertThat(open(stopped(), log()).survey().getFirst().unfinished())
        .containsExactlyInAnyOrder(
            new UnfinishedTransaction(staged.id, key("a"), staged.s, List.of(KeySpan.of(key("a")))),
            new UnfinishedTransaction(
                staged.id, key("a"), staged.s, List.of(KeySpan.of(key("a")), KeySpan.of(key("y")))),
            new UnfinishedTransaction(
                committed.id,
                key("b"),
                committed.s,
                List.of(KeySpan.of(key("b")).hull(KeySpan.of(key("d"))))),
            new UnfinishedTransaction(committed.id, key("b"), at, List.of(KeySpan.of(key("z")))));
  }
}
