package io.massifdb.rangestore.engine;

import static io.massifdb.testkit.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// RocksDB drops the tombstones that a move leaves in DATA without any further write.
class TombstoneCompactionTest {
  private static final int KEYS = 20_000;

  @Test
  void tombstonesOverFlushedEntriesGo(@TempDir Path directory) throws InterruptedException {
    try (RocksEngine engine = RocksEngine.open(directory, RocksSettings.DEFAULT)) {
      write(engine, true);
      engine.flush();
      assertThat(dataBytes(engine)).isGreaterThan(KEYS);
      write(engine, false);
      engine.startFlush();
      awaitNoData(engine, () -> {});
    }
  }

  /// RocksDB moves such a file to the last level as it is, and compacts it there soon after this.
  @Test
  void tombstonesOverNothingGoWhenASnapshotEnds(@TempDir Path directory)
      throws InterruptedException {
    try (RocksEngine engine = RocksEngine.open(directory, RocksSettings.DEFAULT)) {
      write(engine, true);
      write(engine, false);
      engine.flush();
      assertThat(dataBytes(engine)).as("the tombstones count").isGreaterThan(KEYS);
      WriteBatch later = new WriteBatch();
      later.put(Family.META, new byte[] {1}, new byte[] {1});
      engine.write(later);
      awaitNoData(engine, () -> engine.snapshot().close());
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

  private static void awaitNoData(RocksEngine engine, Runnable eachRound) {
    eventually(
        Duration.ofSeconds(20),
        () -> {
          long bytes = dataBytes(engine);
          if (bytes > 0) {
            eachRound.run();
          }
          assertThat(bytes).isZero();
        });
  }

  /// Other families keep files of their own, if only for the marker of flushes.
  private static long dataBytes(RocksEngine engine) {
    return engine.approximateBytes(Family.DATA, new byte[] {0}, new byte[] {-1});
  }
}
