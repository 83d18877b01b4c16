package io.massifdb.rangestore.replica;

import static io.massifdb.rangestore.replica.ReplicaHarness.key;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.SortedEntries;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.rangestore.mvcc.MvccWriter;
import io.massifdb.rangestore.replica.ReplicaHarness.Client;
import io.massifdb.rangestore.replication.RangeStateMachine;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// What a leaseholder remembers of single keys: the iterators it saves, and that it stays true.
class KeyLookupTest {
  private final ReplicaHarness harness = new ReplicaHarness();

  private long iteratorsOf(Runnable work) {
    long before = harness.iterators.get();
    work.run();
    return harness.iterators.get() - before;
  }

  private String read(String key) {
    return harness.begin().read(key);
  }

  private void insert(String key) {
    Client client = harness.begin();
    client.anchor = key(key);
    assertThat(client.onePhase(new Request.ConditionalPut(key(key), new byte[1], 1)))
        .isInstanceOf(Answer.Committed.class);
  }

  /// Afterwards the range of the prefix has a complete filter.
  private void lookInVain(String prefix) {
    for (int i = 0; i < 100; i++) {
      assertThat(read(prefix + "?" + i)).isEqualTo("-");
    }
    assertThat(iteratorsOf(() -> read(prefix + "??"))).isZero();
  }

  @Test
  void aHotRowIsReadLockedRefreshedAndUpdatedWithoutTheEngine() {
    assertThat(iteratorsOf(() -> harness.write("a", "1"))).isOne();
    Runnable work =
        () -> {
          Client client = harness.begin();
          assertThat(client.read("a")).isEqualTo("1");
          assertThat(
                  client.send(
                      new Request.Refresh(KeySpan.of(key("a")), client.s, harness.allocate())))
              .containsExactly(new Answer.Done());
          client.send(new Request.Get(key("a"), LockStrength.EXCLUSIVE, WaitPolicy.WAIT));
          assertThat(client.onePhase(client.put("a", "2", client.s)))
              .isInstanceOf(Answer.Committed.class);
          Client next = harness.begin();
          next.anchor = key("a");
          next.onePhase(new Request.PointWrite(key("a"), "+3".getBytes(UTF_8), 1));
          assertThat(read("a")).isEqualTo("23");
        };
    assertThat(iteratorsOf(work)).isZero();
  }

  @Test
  void anOlderReaderAsksTheEngine() {
    harness.write("a", "1");
    Client old = harness.begin();
    harness.write("a", "2");
    assertThat(iteratorsOf(() -> assertThat(old.read("a")).isEqualTo("1"))).isOne();
  }

  @Test
  void insertsOfRandomKeysSeldomSearchTheEngine() {
    Random random = new Random(1);
    Runnable inserts =
        () -> {
          for (int i = 0; i < 2_000; i++) {
            insert("a" + random.nextLong());
          }
        };
    inserts.run();
    assertThat(iteratorsOf(inserts)).isLessThan(300);
  }

  @Test
  void writesOfTheRightSideAreSeenAfterAMerge() {
    harness.ask(new Request.Split(key("a")));
    harness.write("f", "1");
    lookInVain("g");
    assertThat(harness.ask(new Request.Split(key("e"), false))).isEqualTo(new Answer.Done());
    harness.write("f", "2");
    harness.write("g", "3");
    assertThat(harness.ask(new Request.Merge(key("a")))).isEqualTo(new Answer.Done());
    assertThat(read("f") + read("g")).isEqualTo("23");
  }

  @Test
  void anIngestedFileIsSeen() {
    assertThat(read("b")).isEqualTo("-");
    lookInVain("c");
    SortedEntries.Builder entries = new SortedEntries.Builder();
    entries.add(key("b"), "1".getBytes(UTF_8));
    entries.add(key("c"), "2".getBytes(UTF_8));
    harness.ask(new Request.Upkeep.Ingest(entries.take(), harness.allocate(), null, true));
    assertThat(read("b") + read("c")).isEqualTo("12");
  }

  @Test
  void aSnapshotIsSeen() {
    harness.write("b", "1");
    lookInVain("c");
    RangeStateMachine machine = harness.at(key("b")).stateMachine();
    machine.installing();
    Timestamp at = harness.allocate();
    MvccWriter writer = new MvccWriter();
    writer.version(key("b"), at, new TransactionId(at), "2".getBytes(UTF_8));
    writer.version(key("c"), at, new TransactionId(at), "3".getBytes(UTF_8));
    harness.engine.write(writer.batch());
    machine.installed(100, 1);
    assertThat(read("b") + read("c")).isEqualTo("23");
  }

  /// Few versions are deleted one by one, many by a range tombstone.
  @Test
  void aClearedSpanIsEmpty() {
    for (int rows : new int[] {2, 600}) {
      for (int i = 0; i < rows; i++) {
        harness.write("b" + i, "1");
      }
      assertThat(read("b0")).isEqualTo("1");
      KeySpan span = new KeySpan(key("b"), key("c"));
      assertThat(harness.ask(new Request.Upkeep.ClearSpan(span, harness.allocate())))
          .isEqualTo(new Answer.Done());
      assertThat(read("b0")).isEqualTo("-");
    }
  }
}
