package io.massifdb.rangestore.replica;

import static io.massifdb.rangestore.replica.ReplicaHarness.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.SortedEntries;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.admission.Account;
import io.massifdb.kvapi.admission.Admission;
import io.massifdb.kvapi.admission.AdmissionSettings;
import io.massifdb.kvapi.admission.Priority;
import io.massifdb.kvapi.admission.StopSignal;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.rangestore.replica.ReplicaHarness.Client;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedScheduler;
import io.massifdb.testkit.Timeline;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// The rules of transactions hold for versions that have moved to HISTORY.
class HistoryMoveTest {
  private final ReplicaHarness h = new ReplicaHarness();

  @Test
  void deadVersionsMoveAndOldSnapshotsStillSeeThem() throws InterruptedException {
    h.write("a", "1");
    h.write("b", "1");
    Client old = h.begin();
    h.write("a", "2");
    delete("b");
    Object statistics = h.at(key("a")).state().statistics();
    assertThat(move("a")).isEqualTo(3);
    assertThat(count(Family.DATA)).isOne();
    assertThat(count(Family.HISTORY)).isEqualTo(3);
    assertThat(h.at(key("a")).state().statistics()).isEqualTo(statistics);
    assertThat(old.scan("a", "c")).isEqualTo("a=1 b=1");
    assertThat(old.read("b")).isEqualTo("1");
    assertThat(h.begin().scan("a", "c")).isEqualTo("a=2");
  }

  @Test
  void aWriteAndARefreshConflictWithAMovedDeletion() throws InterruptedException {
    h.write("a", "1");
    Client late = h.begin();
    assertThat(late.read("a")).isEqualTo("1");
    delete("a");
    move("a");
    assertThat(count(Family.DATA)).isZero();
    Request refresh = new Request.Refresh(new KeySpan(key("a"), key("c")), late.s, h.allocate());
    assertThat(((Answer.Refused) late.send(refresh).getFirst()).reason())
        .isEqualTo(Answer.Reason.CONFLICT);
    late.anchor = key("a");
    Request put = new Request.Put(key("a"), new byte[] {1}, 1, late.s);
    Answer written = late.send(put).getFirst();
    assertThat(((Answer.Refused) written).reason()).isEqualTo(Answer.Reason.CONFLICT);
    assertThat(late.onePhase(put)).isNotInstanceOf(Answer.Committed.class);
    assertThat(h.begin().scan("a", "c")).isEmpty();
  }

  @Test
  void aRepeatedCommitFindsItsMovedVersion() throws InterruptedException {
    Client client = h.begin();
    Request.Put put = client.put("a", "1");
    Timestamp committed = ((Answer.Committed) client.onePhase(put)).at();
    delete("a");
    move("a");
    assertThat(client.onePhase(put)).isEqualTo(new Answer.AlreadyCommitted(committed));
  }

  @Test
  void splitsAndMergesKeepTheThreshold() throws InterruptedException {
    assertThat(h.ask(new Request.Split(key("a")))).isEqualTo(new Answer.Done());
    h.write("x", "1");
    Client old = h.begin();
    delete("x");
    move("x");
    assertThat(h.ask(new Request.Merge(key("b")))).isEqualTo(new Answer.Done());
    assertThat(old.scan("b", "z")).isEqualTo("x=1");
    assertThat(h.ask(new Request.Split(key("w")))).isEqualTo(new Answer.Done());
    assertThat(old.scan("w", "z")).isEqualTo("x=1");
  }

  @Test
  void garbageCollectionCoversBothFamilies() throws InterruptedException {
    h.write("a", "1");
    h.write("a", "2");
    move("a");
    delete("a");
    Timestamp now = h.allocate();
    assertThat(h.at(key("a")).collectGarbage(new GcThresholds(now, now, Timestamp.MAX, 0)))
        .isEqualTo(3);
    assertThat(count(Family.DATA) + count(Family.HISTORY)).isZero();
  }

  @Test
  void clearingASpanCoversBothFamilies() throws InterruptedException {
    h.write("a", "1");
    h.write("a", "2");
    move("a");
    assertThat(h.ask(new Request.Upkeep.ClearSpan(new KeySpan(key("a"), key("c")), h.allocate())))
        .isEqualTo(new Answer.Done());
    assertThat(count(Family.DATA) + count(Family.HISTORY)).isZero();
  }

  @Test
  void aScanInTheBackgroundMakesNoMoveDue() {
    for (int i = 0; i < 10; i++) {
      h.write("a", "v" + i);
    }
    Scheduler scheduler = new SimulatedScheduler(new Timeline(new SeededRandom(1)), "unused");
    try (Admission admission =
            new Admission(AdmissionSettings.forProcessors(1), h.clock, scheduler);
        Work _ = admission.begin(new Account(Priority.BACKGROUND), StopSignal.NEVER)) {
      assertThat(h.begin().scan("a", "c")).isEqualTo("a=v9");
    }

    assertThat(h.at(key("a")).historyMove().isDue(2, Duration.ZERO)).isFalse();
  }

  @Test
  void deletionsAndScansMakeAMoveDueButUpdatesDoNot() throws InterruptedException {
    HistoryMove move = h.at(key("a")).historyMove();
    for (int i = 0; i < 10; i++) {
      h.write("a", "v" + i);
      assertThat(h.begin().read("a")).isEqualTo("v" + i);
    }
    assertThat(move.isDue(2, Duration.ZERO)).isFalse();
    assertThat(h.begin().scan("a", "c")).isEqualTo("a=v9");
    assertThat(move.isDue(2, Duration.ofHours(1))).isFalse();
    assertThat(move.isDue(2, Duration.ZERO)).isTrue();
    assertThat(move("a")).isEqualTo(9);
    assertThat(move.isDue(2, Duration.ZERO)).isFalse();
    delete("a");
    assertThat(move.isDue(2, Duration.ZERO)).isTrue();
  }

  @Test
  void aMoveThatFindsNothingProposesNothing() throws InterruptedException {
    h.write("a", "1");
    h.group("a").applied.clear();
    assertThat(move("a")).isZero();
    assertThat(h.group("a").applied).isEmpty();
  }

  @Test
  void theOldValuesDoNotPassThroughRaft() throws InterruptedException {
    assertThat(raftBytesPerDeletedRow("b")).isLessThan(5);
  }

  private long raftBytesPerDeletedRow(String prefix) throws InterruptedException {
    int rows = 200;
    for (int row = 1_000; row < 1_000 + rows; row++) {
      h.write(prefix + row, "v".repeat(100));
    }
    Client old = h.begin();
    for (int row = 1_000; row < 1_000 + rows; row++) {
      delete(prefix + row);
    }
    h.group(prefix).applied.clear();
    assertThat(move(prefix)).isEqualTo(2L * rows);
    assertThat(count(Family.DATA)).isZero();
    assertThat(old.scan(prefix, prefix + "9").split(" ")).hasSize(rows);
    return h.group(prefix).applied.stream().mapToLong(command -> command.length).sum() / rows;
  }

  @Test
  void anIngestedFileDoesNotOutliveTheMovesBeforeIt() throws InterruptedException {
    h.write("a", "1");
    h.write("a", "2");
    h.engine.flush();
    move("a");
    SortedEntries.Builder entries = new SortedEntries.Builder();
    entries.add(key("b"), new byte[] {1});
    assertThat(h.ask(new Request.Upkeep.Ingest(entries.take(), h.allocate(), null, true)))
        .isNotInstanceOf(Answer.Refused.class);
    h.engine.crash();
    assertThat(count(Family.DATA)).isEqualTo(2);
    assertThat(count(Family.HISTORY)).isOne();
  }

  private long move(String key) throws InterruptedException {
    return h.at(key(key)).historyMove().run(h.allocate(), 100);
  }

  private void delete(String key) {
    Client client = h.begin();
    client.anchor = key(key);
    assertThat(client.onePhase(new Request.Delete(key(key), ++client.sequence, null)))
        .isInstanceOf(Answer.Committed.class);
  }

  private int count(Family family) {
    int count = 0;
    try (EngineIterator all = h.engine.iterator(family, Key.MIN.bytes(), Key.MAX.bytes())) {
      for (all.seekToFirst(); all.isValid(); all.next()) {
        count++;
      }
    }
    return count;
  }
}
