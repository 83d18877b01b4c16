package io.massifdb.rangestore.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.RangeStatistics;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.engine.RocksEngine;
import io.massifdb.rangestore.engine.RocksSettings;
import io.massifdb.rangestore.versions.SpanCuts;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedScheduler;
import io.massifdb.testkit.Timeline;
import io.massifdb.testkit.VirtualClock;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Parts of a large range are divided and measured without reading all of them.
class LargeSpansTest {
  private static final KeySpan RANGE = new KeySpan(Keys.TABLES_START, Key.MAX);
  private final Timeline timeline = new Timeline(new SeededRandom(1));
  private Engine engine;

  @BeforeEach
  void open(@TempDir Path folder) {
    engine = RocksEngine.open(folder.resolve("store"), new RocksSettings(8 << 20, 8 << 20, 1));
  }

  @AfterEach
  void close() {
    engine.close();
  }

  /// Rows of 1 kB that do not compress.
  private KeySpan fill(int table, int rows) {
    Random random = new Random(table);
    MvccWriter writer = new MvccWriter();
    Timestamp at = new Timestamp(5);
    for (int row = 0; row < rows; row++) {
      byte[] value = new byte[1_000];
      random.nextBytes(value);
      writer.version(
          Key.of(table, 1, 128, 0, 0, row >> 8, row & 0xFF), at, new TransactionId(at), value);
    }
    engine.write(writer.batch());
    engine.flush();
    return KeySpan.prefix(Key.of(table));
  }

  private RangeStatistics measure(KeySpan part) throws InterruptedException {
    VirtualClock clock = new VirtualClock(timeline, new SimulatedScheduler(timeline, "test"));
    return new SpanMeasure(engine, engine, clock, 500)
        .of(part, RANGE, StatisticsScan.count(engine, RANGE));
  }

  @Test
  void aLargeTableIsCutIntoPiecesAndASmallOneIsNot() {
    KeySpan small = fill(100, 100);
    KeySpan large = fill(101, 3_000);
    assertThat(SpanCuts.of(engine, small, 500_000)).isEmpty();
    List<Key> cuts = SpanCuts.of(engine, large, 500_000);
    assertThat(cuts).hasSizeBetween(5, 12);
    Key start = large.start();
    for (Key cut : cuts) {
      assertThat(StatisticsScan.count(engine, new KeySpan(start, cut)).liveKeys())
          .isBetween(200L, 550L);
      start = cut;
    }
  }

  @Test
  void aLargeTableAmongSmallOnesIsMeasuredExactly() throws InterruptedException {
    for (KeySpan table : List.of(fill(100, 100), fill(101, 3_000), fill(102, 7))) {
      assertThat(measure(table)).isEqualTo(StatisticsScan.count(engine, table));
    }
  }

  @Test
  void largeNeighboursAreEstimated() throws InterruptedException {
    KeySpan first = fill(100, 2_000);
    KeySpan second = fill(101, 3_000);
    assertThat(measure(first).isEstimate()).isTrue();
    assertThat(measure(first).liveKeys()).isBetween(1_800L, 2_200L);
    assertThat(measure(second).liveKeys()).isBetween(2_700L, 3_300L);
  }

  @Test
  void movedVersionsAtTheStartDoNotInflateAnEstimate() throws InterruptedException {
    fill(100, 3_000);
    KeySpan table = fill(101, 2_000);
    // Four in five of the first thousand rows, which the sample covers, move to the history.
    WriteBatch move = new WriteBatch();
    try (EngineIterator versions =
        engine.iterator(Family.DATA, table.start().bytes(), table.end().bytes())) {
      versions.seekToFirst();
      for (int row = 0; row < 1_000; row++, versions.next()) {
        if (row % 5 != 0) {
          move.put(Family.HISTORY, versions.key(), versions.value());
          move.delete(Family.DATA, versions.key());
        }
      }
    }
    engine.write(move);
    engine.flush();
    engine.compact(Family.DATA, table.start().bytes(), table.end().bytes(), Long.MAX_VALUE);
    assertThat(measure(table).isEstimate()).isTrue();
    assertThat(measure(table).versions()).isBetween(1_800L, 2_200L);
  }
}
