package io.massifdb.rangestore.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import java.io.File;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** RocksDB drops the tombstones that a move leaves in DATA without any further write. */
class TombstoneCompactionTest {
  private static final int KEYS = 20_000;

  @Test
  void tombstonesOverFlushedEntriesGo(@TempDir Path directory) throws InterruptedException {
    try (RocksEngine engine = RocksEngine.open(directory, RocksSettings.DEFAULT)) {
      write(engine, true);
      engine.flush();
      assertThat(fileBytes(directory)).isGreaterThan(KEYS);
      write(engine, false);
      engine.startFlush();
      awaitNoFiles(directory, () -> {});
    }
  }

  /** RocksDB moves such a file to the last level as it is, and compacts it there on this cue. */
  @Test
  void tombstonesOverNothingGoWhenASnapshotEnds(@TempDir Path directory)
      throws InterruptedException {
    try (RocksEngine engine = RocksEngine.open(directory, RocksSettings.DEFAULT)) {
      write(engine, true);
      write(engine, false);
      engine.flush();
      WriteBatch later = new WriteBatch();
      later.put(Family.META, new byte[] {1}, new byte[] {1});
      engine.write(later);
      awaitNoFiles(directory, () -> engine.snapshot().close());
    }
  }

  private static void write(RocksEngine engine, boolean puts) {
    WriteBatch batch = new WriteBatch();
    for (long i = 0; i < KEYS; i++) {
      byte[] key = ByteBuffer.allocate(Long.BYTES).putLong(i).array();
      if (puts) {
        batch.put(Family.DATA, key, key);
      } else {
        batch.delete(Family.DATA, key);
      }
    }
    engine.write(batch);
  }

  private static void awaitNoFiles(Path directory, Runnable eachRound) throws InterruptedException {
    for (int tries = 0; tries < 1_000 && fileBytes(directory) > 0; tries++) {
      eachRound.run();
      Thread.sleep(Duration.ofMillis(20));
    }
    assertThat(fileBytes(directory)).isZero();
  }

  private static long fileBytes(Path directory) {
    File[] files = directory.toFile().listFiles((_, name) -> name.endsWith(".sst"));
    return Arrays.stream(Objects.requireNonNull(files)).mapToLong(File::length).sum();
  }
}
