package io.massifdb.rangestore;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.GroupKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.rangestore.load.CommitSample;
import io.massifdb.rangestore.mvcc.MvccWriter;
import io.massifdb.rangestore.mvcc.StatisticsScan;
import io.massifdb.testkit.MemoryEngine;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedScheduler;
import io.massifdb.testkit.Timeline;
import io.massifdb.testkit.VirtualClock;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SplitDeciderTest {
  private static final KeySpan TABLES = new KeySpan(Keys.TABLES_START, Key.MAX);

  private final Timeline timeline = new Timeline(new SeededRandom(1));
  private final MemoryEngine engine = new MemoryEngine();
  private final SplitDecider decider =
      new SplitDecider(
          engine, new VirtualClock(timeline, new SimulatedScheduler(timeline, "test")), 50_000);

  @Test
  void tablesShareARangeUpToItsLimit() {
    fill(100, 40);
    fill(101, 3);
    assertThat(splitKey(TABLES)).isNull();
  }

  @Test
  void theTableBoundaryNearestToTheMiddleIsTaken() {
    fill(100, 25);
    fill(101, 20);
    fill(102, 35);
    assertThat(splitKey(TABLES)).isEqualTo(Key.of(102));
  }

  @Test
  void aTableBoundaryFarFromTheMiddleIsNot() {
    fill(100, 3);
    fill(101, 74);
    fill(102, 3);
    assertThat(splitKey(TABLES)).isEqualTo(Key.of(101, 1, 37));
  }

  @Test
  void boundariesThatCommitsCrossAreAvoided() {
    fill(100, 25);
    fill(101, 20);
    fill(102, 35);
    assertThat(splitKey(TABLES, new KeySpan(Key.of(101, 1, 3), Key.of(102, 1, 2))))
        .isEqualTo(Key.of(101));
    assertThat(splitKey(TABLES, new KeySpan(Key.of(100, 1, 3), Key.of(102, 1, 2))))
        .isEqualTo(Key.of(102, 1, 5));
  }

  @Test
  void aRangeInsideOneTableIsNotReadWhileItIsBelowTheLimit() throws InterruptedException {
    fill(100, 30);
    List<String> calls = new ArrayList<>();
    Engine.Snapshot unreadable = recording(Engine.Snapshot.class, calls, null);
    Engine watched = recording(Engine.class, calls, unreadable);
    VirtualClock clock = new VirtualClock(timeline, new SimulatedScheduler(timeline, "watched"));

    KeySpan inside = new KeySpan(Key.of(100, 1, 5), Key.of(100, 1, 25));
    assertThat(
            new SplitDecider(watched, clock, 50_000)
                .splitKey(inside, 20_000, new CommitSample(List.of())))
        .isNull();
    assertThat(calls).doesNotContain("iterator");
  }

  private static <T> T recording(Class<T> type, List<String> calls, Object answer) {
    InvocationHandler handler =
        (_, method, _) -> {
          calls.add(method.getName());
          return answer;
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  @Test
  void idsOfSeveralBytesArePrefixesToo() {
    writeRows(Key.of(241, 3, 231), 40);
    writeRows(Key.of(241, 3, 232), 20); // table 1000
    assertThat(splitKey(TABLES)).isEqualTo(Key.of(241, 3, 232));
  }

  /// Returns the table's prefix.
  private Key fillInGroup(long group, int table, int rows) {
    byte[] prefix = GroupKeys.span(group).start().bytes().clone();
    prefix[prefix.length - 1] = (byte) table;
    writeRows(new Key(prefix), rows);
    return new Key(prefix);
  }

  @Test
  void theEdgeOfAGroupBeatsTheMiddleAndTheCommitsThatCrossIt() {
    Key first = fillInGroup(7, 100, 3);
    fillInGroup(9, 101, 20);
    fillInGroup(9, 102, 20);
    fillInGroup(12, 103, 30);
    assertThat(splitKey(GroupKeys.ALL, new KeySpan(first, GroupKeys.ALL.end())))
        .isEqualTo(GroupKeys.span(12).start());
  }

  @Test
  void aGroupIsCutOnlyOnceItIsAlone() {
    fill(100, 2);
    fillInGroup(7, 100, 40);
    Key second = fillInGroup(7, 101, 40);
    fillInGroup(9, 102, 2);
    assertThat(splitKey(TABLES)).isEqualTo(GroupKeys.ALL.start());
    assertThat(splitKey(GroupKeys.ALL)).isEqualTo(GroupKeys.span(9).start());
    assertThat(splitKey(GroupKeys.span(7))).isEqualTo(second);
  }

  @Test
  void aLargeRangeIsSplitInTheMiddleBetweenRows() {
    fill(100, 80);
    KeySpan own = new KeySpan(Key.of(100), Key.of(101));
    Key middle = splitKey(own);
    assertThat(middle).isBetween(Key.of(100, 1, 30), Key.of(100, 1, 50));
  }

  @Test
  void systemAreaAndDirectoryAreNeverSplit() {
    writeRows(Key.of(1), 100);
    assertThat(splitKey(new KeySpan(Key.MIN, Keys.DIRECTORY_START))).isNull();
  }

  @Test
  void aRangeOfOneRowIsNotSplit() {
    MvccWriter writer = new MvccWriter();
    for (long at = 1; at < 9; at++) {
      Timestamp timestamp = new Timestamp(at);
      writer.version(Key.of(100, 1, 1), timestamp, new TransactionId(timestamp), new byte[20_000]);
    }
    engine.write(writer.batch());
    assertThat(splitKey(new KeySpan(Key.of(100), Key.of(101)))).isNull();
  }

  private @Nullable Key splitKey(KeySpan range, KeySpan... commits) {
    try {
      return decider.splitKey(
          range,
          StatisticsScan.count(engine, range).totalBytes(),
          new CommitSample(List.of(commits)));
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private void fill(int table, int rows) {
    writeRows(Key.of(table), rows);
  }

  /// Rows of about 1 kB in two versions.
  private void writeRows(Key table, int rows) {
    MvccWriter writer = new MvccWriter();
    for (int row = 0; row < rows; row++) {
      Key key = Keys.append(table, new byte[] {1, (byte) row});
      for (long at = 5; at < 7; at++) {
        Timestamp timestamp = new Timestamp(at);
        writer.version(key, timestamp, new TransactionId(timestamp), new byte[500]);
      }
    }
    engine.write(writer.batch());
  }
}
