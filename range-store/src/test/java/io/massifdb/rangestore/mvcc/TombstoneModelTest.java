package io.massifdb.rangestore.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.engine.RocksEngine;
import io.massifdb.rangestore.engine.RocksSettings;
import io.massifdb.rangestore.intents.IntentIndex;
import io.massifdb.rangestore.versions.AllVersions;
import io.massifdb.rangestore.versions.RangeHistory;
import io.massifdb.rangestore.versions.Version;
import io.massifdb.rangestore.versions.VersionKey;
import io.massifdb.testkit.MemoryEngine;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Readers that give up at RocksDB's tombstones find the same as in an engine that has none.
class TombstoneModelTest {
  private static final int ROWS = 1_500;
  private static final int NEWEST = 50;

  private final MemoryEngine model = new MemoryEngine();
  private final RangeHistory history = new RangeHistory(new RangeId(2), null);
  private Random random = new Random(0);

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void readsAgree(int seed, @TempDir Path directory) {
    random = new Random(seed);
    try (RocksEngine rocks = RocksEngine.open(directory, RocksSettings.DEFAULT)) {
      WriteBatch batch = stretches();
      model.write(batch);
      rocks.write(batch);
      for (int round = 0; round < 60; round++) {
        compareMoves(rocks);
        compareScans(rocks);
        compareProbes(rocks);
      }
      assertThat(rocks.isInUse()).as("all iterators and snapshots are closed").isFalse();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 7, 1_000})
  void aMoveInStepsAcrossTombstonesEndsAsOneWholeMove(int versionsMax, @TempDir Path directory) {
    try (RocksEngine rocks = RocksEngine.open(directory, RocksSettings.DEFAULT)) {
      WriteBatch batch = stretches();
      for (int id : new int[] {0, ROWS / 2, ROWS - 1}) {
        for (int tombstone = 0; tombstone < 5_000; tombstone++) {
          batch.delete(
              Family.DATA,
              ByteBuffer.allocate(17)
                  .put(VersionKey.encode(key(id), Timestamp.ZERO))
                  .putInt(tombstone)
                  .array());
        }
      }
      model.write(batch);
      rocks.write(batch);
      Timestamp horizon = new Timestamp(NEWEST);
      WriteBatch whole = new WriteBatch();
      new VersionMove(KeySpan.ALL, horizon, NEWEST).addTo(whole, model);
      model.write(whole);

      int moved = 0;
      for (KeySpan rest = KeySpan.ALL; rest != null; ) {
        try (Engine.Snapshot snapshot = rocks.snapshot()) {
          HistoryScan.Progress progress =
              HistoryScan.next(snapshot, rest, horizon, versionsMax, 5_000, ROWS);
          WriteBatch step = new WriteBatch();
          VersionMove move = progress.move();
          if (move != null) {
            move.addTo(step, rocks);
            assertThat(
                    move.rows().contains(key(ROWS / 2)) && move.rows().contains(key(ROWS / 2 + 1)))
                .as("a move reaches across the long stretch")
                .isFalse();
          }
          assertThat(step.count())
              .isEqualTo(2 * progress.moved())
              .isLessThanOrEqualTo(2 * versionsMax);
          rocks.write(step);
          moved += progress.moved();
          rest = progress.rest();
        }
      }
      assertThat(2 * moved).isPositive().isEqualTo(whole.count());
      for (Family family : List.of(Family.DATA, Family.HISTORY)) {
        assertThat(entries(rocks, family)).isEqualTo(entries(model, family));
      }
    }
  }

  private static List<String> entries(Engine engine, Family family) {
    List<String> entries = new ArrayList<>();
    try (EngineIterator all = engine.iterator(family, Key.MIN.bytes(), Key.MAX.bytes())) {
      for (all.seekToFirst(); all.isValid(); all.next()) {
        entries.add(entry(all));
      }
    }
    return entries;
  }

  /// Stretches of rows in which each family independently has versions, tombstones or nothing.
  private WriteBatch stretches() {
    WriteBatch batch = new WriteBatch();
    for (int id = 0; id < ROWS; ) {
      int end = Math.min(ROWS, id + 1 + random.nextInt(random.nextBoolean() ? 4 : 150));
      int versions = random.nextInt(8) == 0 ? NEWEST : 1 + random.nextInt(3);
      int moved = random.nextInt(versions + 1);
      int collected = random.nextBoolean() ? 0 : random.nextInt(versions + 1);
      for (; id < end; id++) {
        for (int version = 1; version <= versions; version++) {
          Timestamp at = new Timestamp(version);
          byte[] key = VersionKey.encode(key(id), at);
          byte[] value = random.nextInt(4) == 0 ? null : new byte[] {(byte) ('a' + version % 26)};
          Family family = version <= moved ? Family.HISTORY : Family.DATA;
          batch.put(family, key, Version.encode(at, new TransactionId(at), value));
          if (version <= moved) {
            batch.delete(Family.DATA, key);
          }
          if (version <= collected) {
            batch.delete(family, key);
          }
        }
      }
    }
    history.raise(new Timestamp(NEWEST), batch);
    history.follow(batch);
    return batch;
  }

  private void compareMoves(Engine rocks) {
    KeySpan span = span();
    byte[] lower = span.start().bytes();
    byte[] upper = span.end().bytes();
    try (EngineIterator expected = AllVersions.open(model, lower, upper);
        EngineIterator actual = AllVersions.open(rocks, lower, upper)) {
      for (int run = 0; run < 10; run++) {
        Consumer<EngineIterator> move =
            expected.isValid() && random.nextInt(3) > 0 ? step() : seek();
        Consumer<EngineIterator> step = step();
        int moves = 1 + random.nextInt(random.nextBoolean() ? 3 : 300);
        for (; moves > 0; moves--, move = step) {
          move.accept(expected);
          move.accept(actual);
          assertThat(entry(actual)).isEqualTo(entry(expected));
          if (!expected.isValid()) {
            break;
          }
        }
      }
    }
  }

  private Consumer<EngineIterator> step() {
    return random.nextBoolean() ? EngineIterator::next : EngineIterator::previous;
  }

  private Consumer<EngineIterator> seek() {
    byte[] target =
        VersionKey.encode(key(random.nextInt(ROWS)), new Timestamp(random.nextInt(NEWEST / 10)));
    return switch (random.nextInt(6)) {
      case 0 -> EngineIterator::seekToFirst;
      case 1 -> EngineIterator::seekToLast;
      case 2, 3 -> iterator -> iterator.seek(target);
      default -> iterator -> iterator.seekForPrevious(target);
    };
  }

  private static String entry(EngineIterator iterator) {
    HexFormat hex = HexFormat.of();
    return iterator.isValid()
        ? hex.formatHex(iterator.key()) + "=" + hex.formatHex(iterator.value())
        : "none";
  }

  private void compareScans(Engine rocks) {
    Timestamp at = new Timestamp(random.nextBoolean() ? NEWEST : 1 + random.nextInt(4));
    KeySpans one = KeySpans.of(span());
    List<KeySpan> several = new ArrayList<>();
    int gapMax = 1 + random.nextInt(100);
    for (int id = random.nextInt(gapMax); id < ROWS; id += 1 + random.nextInt(gapMax)) {
      int from = id;
      id += random.nextBoolean() ? 0 : random.nextInt(40);
      several.add(id == from ? KeySpan.of(key(id)) : new KeySpan(key(from), key(id)));
    }
    compare(rocks, reader -> HistoryRig.scan(reader, one, at, false, ROWS));
    compare(rocks, reader -> HistoryRig.scan(reader, one, at, true, ROWS));
    compare(rocks, reader -> HistoryRig.scan(reader, new KeySpans(several), at, false, ROWS));
  }

  private void compareProbes(Engine rocks) {
    int[] ids = random.ints(1 + random.nextInt(300), 0, ROWS).sorted().toArray();
    compare(
        rocks,
        reader -> {
          try (var _ = reader.probe(KeySpan.prefix(Key.of(4)))) {
            return Arrays.stream(ids)
                .mapToObj(id -> reader.newest(key(id)))
                .map(it -> it == null ? "none" : it.timestamp() + Arrays.toString(it.value()))
                .toList();
          }
        });
  }

  private void compare(Engine rocks, Function<MvccReader, List<String>> read) {
    assertThat(read.apply(new MvccReader(rocks, new IntentIndex(), history)))
        .isEqualTo(read.apply(new MvccReader(model, new IntentIndex(), history)));
  }

  private KeySpan span() {
    int from = random.nextInt(ROWS);
    Key to = key(from + 1 + random.nextInt(ROWS / 2));
    return new KeySpan(key(from), random.nextInt(4) > 0 ? to : Key.guessedEnd(to.next().bytes()));
  }

  private static Key key(int id) {
    return new Key(ByteBuffer.allocate(5).put((byte) 4).putInt(id).array());
  }
}
