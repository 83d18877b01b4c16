package io.massifdb.rangestore.erasures;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.versions.Version;
import io.massifdb.rangestore.versions.VersionKey;
import io.massifdb.testkit.MemoryEngine;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// An engine with erasures must read exactly like one that holds their deletions.
class ErasingEngineTest {
  private static final int ROWS = 12;
  private static final int TIMES = 10;

  /// Timestamps of this size end in all kinds of bytes, and the keys of some end in zero.
  private static final long FIRST_TIME = 0x1FA;

  private final ErasingEngine erasing = new ErasingEngine(new MemoryEngine());
  private final MemoryEngine plain = new MemoryEngine();

  private static Key row(int number) {
    return Key.of(5, 1 + number / 6, 1, number % 6);
  }

  private static Timestamp time(int number) {
    return new Timestamp(FIRST_TIME + number);
  }

  static IntStream seeds() {
    return IntStream.range(0, 300);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void anyWalkFindsWhatTheDeletionsWouldShow(int seed) {
    Random random = new Random(seed);
    fill(random);
    for (int walk = 0; walk < 30; walk++) {
      byte[] one = bound(random);
      byte[] other = bound(random);
      if (Arrays.compareUnsigned(one, other) < 0) {
        try (Engine.Snapshot snapshot = erasing.snapshot()) {
          compare(random.nextBoolean() ? erasing : snapshot, one, other, random);
        }
      }
    }
  }

  private void fill(Random random) {
    WriteBatch both = new WriteBatch();
    for (int row = 0; row < ROWS; row++) {
      for (int at = 0; at < TIMES; at++) {
        if (random.nextInt(4) == 0) {
          byte[] value = random.nextInt(4) == 0 ? null : new byte[] {(byte) at};
          both.put(
              Family.DATA,
              VersionKey.encode(row(row), time(at)),
              Version.encode(time(at), new TransactionId(time(at)), value));
        }
      }
    }
    erasing.write(both);
    plain.write(both);
    for (int first = random.nextInt(2); first < ROWS; ) {
      int last = Math.min(ROWS - 1, first + random.nextInt(5));
      erase(first, last, random);
      first = last + 1 + random.nextInt(3);
    }
  }

  private void erase(int first, int last, Random random) {
    int readAt = random.nextInt(TIMES);
    Timestamp at = time(readAt + random.nextInt(3));
    TransactionId writer = new TransactionId(time(readAt));
    List<Key> spared = new ArrayList<>();
    WriteBatch deletions = new WriteBatch();
    for (int row = first; row <= last; row++) {
      Version hidden = VersionKey.newestIn(plain, Family.DATA, row(row), at);
      if (random.nextInt(5) == 0) {
        spared.add(row(row));
      } else if (hidden != null
          && hidden.value() != null
          && hidden.timestamp().isBefore(time(readAt))) {
        deletions.put(
            Family.DATA, VersionKey.encode(row(row), at), Version.encode(at, writer, null));
      }
    }
    plain.write(deletions);
    WriteBatch erasure = new WriteBatch();
    KeySpan span = new KeySpan(row(first), row(last).next());
    new Erasure(new ErasedRows(span, time(readAt), spared), at, writer).writeTo(erasure);
    erasing.write(erasure);
  }

  private static byte[] bound(Random random) {
    Key row = row(random.nextInt(ROWS));
    Timestamp at = time(random.nextInt(TIMES + 3));
    return switch (random.nextInt(7)) {
      case 0 -> row.bytes();
      case 1 -> row.next().bytes();
      case 2 -> VersionKey.afterAllVersions(row);
      case 3 -> VersionKey.afterVersion(row, at);
      case 4 -> random.nextBoolean() ? Key.MIN.bytes() : Key.MAX.bytes();
      default -> VersionKey.encode(row, at);
    };
  }

  private void compare(EngineReader reader, byte[] lower, byte[] upper, Random random) {
    try (EngineIterator found = reader.iterator(Family.DATA, lower, upper);
        EngineIterator expected = plain.iterator(Family.DATA, lower, upper)) {
      boolean isValid = false;
      boolean forward = true;
      for (int step = 0; step < 60; step++) {
        byte[] target = bound(random);
        forward ^= random.nextInt(5) == 0;
        Consumer<EngineIterator> move =
            switch (isValid ? random.nextInt(30) : random.nextInt(4)) {
              case 0 -> EngineIterator::seekToFirst;
              case 1 -> EngineIterator::seekToLast;
              case 2 -> it -> it.seek(target);
              case 3 -> it -> it.seekForPrevious(target);
              default -> forward ? EngineIterator::next : EngineIterator::previous;
            };
        move.accept(found);
        move.accept(expected);
        isValid = expected.isValid();
        assertThat(found.isValid()).isEqualTo(isValid);
        if (isValid) {
          assertThat(found.key()).isEqualTo(expected.key());
          assertThat(Version.toStore(found.value())).isEqualTo(expected.value());
        }
      }
    }
  }

  @Test
  void aSnapshotKeepsAnErasureThatIsRemovedLater() {
    byte[] version = VersionKey.encode(row(1), time(1));
    WriteBatch batch = new WriteBatch();
    batch.put(Family.DATA, version, Version.encode(time(1), new TransactionId(time(1)), version));
    ErasedRows rows = new ErasedRows(new KeySpan(row(0), row(3)), time(2), List.of());
    Erasure erasure = new Erasure(rows, time(3), new TransactionId(time(2)));
    erasure.writeTo(batch);
    erasing.write(batch);
    try (Engine.Snapshot before = erasing.snapshot()) {
      WriteBatch removal = new WriteBatch();
      removal.delete(Family.DATA, version);
      erasure.removeBy(removal);
      erasing.asStored().write(removal);

      assertThat(VersionKey.newestIn(before, Family.DATA, row(1), Timestamp.MAX).value()).isNull();
    }
    try (EngineIterator after = erasing.iterator(Family.DATA, row(0).bytes(), row(3).bytes())) {
      assertThat(after).isNotInstanceOf(ErasedVersions.class);
    }
  }
}
