package io.massifdb.rangestore;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.engine.RocksEngine;
import io.massifdb.rangestore.engine.RocksSettings;
import io.massifdb.rangestore.versions.RangeHistory;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedScheduler;
import io.massifdb.testkit.Timeline;
import io.massifdb.testkit.VirtualClock;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Long stretches of tombstones and cleared spans leave RocksDB without any further write.
class CompactionsTest {
  private static final int KEYS = 60_000;
  private static final int COMMAND_KEYS = 1_000;
  private static final KeySpan TABLE = KeySpan.prefix(Key.of(4));

  private final RangeHistory history = new RangeHistory(new RangeId(2), null);
  private RocksEngine engine;
  private Compactions compactions;

  @BeforeEach
  void open(@TempDir Path directory) {
    engine = RocksEngine.open(directory, RocksSettings.DEFAULT);
    Timeline timeline = new Timeline(new SeededRandom(1));
    VirtualClock clock = new VirtualClock(timeline, new SimulatedScheduler(timeline, "unused"));
    compactions = new Compactions(engine, new AtOnce(), clock);
  }

  @AfterEach
  void close() {
    engine.close();
  }

  @ParameterizedTest
  @EnumSource(names = {"DATA", "HISTORY", "INTENT"})
  void aStretchGoesOnceItHasStoppedGrowing(Family family) {
    delete(family, 0, KEYS / 2);
    round();
    delete(family, KEYS / 2, KEYS);
    round();
    assertThat(hasTombstones(family)).isTrue();
    round();
    assertThat(hasTombstones(family)).isFalse();
  }

  @Test
  void aShortStretchIsLeftToTheEngine() {
    delete(Family.DATA, 0, KEYS / 10);
    round();
    round();
    assertThat(hasTombstones(Family.DATA)).isTrue();
  }

  @Test
  void aStretchWithMuchElseInItIsLeftToTheEngine() {
    delete(Family.HISTORY, 0, KEYS);
    engine.compact(Family.HISTORY, TABLE.start().bytes(), TABLE.end().bytes(), KEYS);
    assertThat(hasTombstones(Family.HISTORY)).isTrue();
  }

  @Test
  void aLargeClearedSpanGivesItsSpaceBack() {
    writeRandomRows();
    WriteBatch clearing = new WriteBatch();
    clearing.deleteRange(Family.DATA, TABLE.start().bytes(), TABLE.end().bytes());
    engine.write(clearing);

    compactions.cleared(TABLE);
    assertThat(engine.approximateBytes(Family.DATA, TABLE.start().bytes(), TABLE.end().bytes()))
        .isZero();
  }

  @Test
  void onAScarceDiskAShortStretchGoesToo() {
    compactions.setScarce(true);
    delete(Family.INTENT, 0, COMMAND_KEYS);
    round();
    round();
    assertThat(hasTombstones(Family.INTENT)).isFalse();
  }

  @Test
  void aCompactionThatMightNotFitRunsOnlyIfItsInputIsKnownToBeDead() {
    writeRandomRows();
    engine.fitCompactions(2 << 20, 8 << 20);
    delete(Family.DATA, 0, 6_000);

    engine.compact(Family.DATA, TABLE.start().bytes(), TABLE.end().bytes(), Long.MAX_VALUE);
    assertThat(storedBytes()).isGreaterThan(6_000_000);

    compactions.reclaim(TABLE, Family.DATA, 6_000_000);
    assertThat(storedBytes()).isZero();
  }

  private long storedBytes() {
    return engine.approximateBytes(Family.DATA, TABLE.start().bytes(), TABLE.end().bytes());
  }

  private void writeRandomRows() {
    Random random = new Random(1);
    WriteBatch rows = new WriteBatch();
    for (int id = 0; id < 6_000; id++) {
      byte[] value = new byte[1_000];
      random.nextBytes(value);
      rows.put(Family.DATA, key(id), value);
    }
    engine.write(rows);
    engine.flush();
  }

  private void round() {
    history.stretches().takeSettled().forEach(compactions::add);
  }

  private void delete(Family family, int from, int to) {
    for (int first = from; first < to; first += COMMAND_KEYS) {
      WriteBatch command = new WriteBatch();
      for (int id = first; id < first + COMMAND_KEYS; id++) {
        command.delete(family, key(id));
      }
      history.follow(command);
      engine.write(command);
    }
  }

  private boolean hasTombstones(Family family) {
    try (EngineIterator iterator =
        engine.impatientIterator(family, TABLE.start().bytes(), TABLE.end().bytes(), 1)) {
      iterator.seekToFirst();
      assertThat(iterator.isValid()).isFalse();
      return iterator.gaveUp();
    }
  }

  private static byte[] key(int id) {
    return ByteBuffer.allocate(5).put((byte) 4).putInt(id).array();
  }

  private static final class AtOnce implements Scheduler {
    @Override
    public Task spawn(String name, Runnable body) {
      body.run();
      return new ThreadTask(Thread.startVirtualThread(() -> {}));
    }

    @Override
    public Task spawnLoop(String name, Runnable body) {
      return spawn(name, body);
    }
  }
}
