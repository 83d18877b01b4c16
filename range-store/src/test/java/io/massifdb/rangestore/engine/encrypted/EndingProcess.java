package io.massifdb.rangestore.engine.encrypted;

import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.engine.RocksEngine;
import io.massifdb.rangestore.engine.RocksSettings;
import io.massifdb.rangestore.engine.TestKeys;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Random;

/// A process with an encrypted engine, which ends in the way that its first argument names.
final class EndingProcess {
  private static final int ROWS = 2000;

  private final RocksEngine engine;
  private int nextRow;
  private int refused;

  private EndingProcess(Path folder) {
    // The cache is so small that each read decrypts.
    this.engine =
        RocksEngine.open(
            folder.resolve("store"), new RocksSettings(1, 64 << 20, 2), TestKeys.ring());
  }

  static void main(String[] arguments) throws InterruptedException {
    EndingProcess process = new EndingProcess(Path.of(arguments[1]));
    process.write();
    process.engine.flush();
    switch (arguments[0]) {
      case "exit" -> {
        process.write();
        process.engine.startFlush();
        System.exit(7);
      }
      case "halt" -> {
        process.write();
        process.engine.startFlush();
        Runtime.getRuntime().halt(8);
      }
      case "return" -> process.engine.close();
      default -> {
        Thread.ofPlatform().stackSize(1 << 20).start(process::overflow).join();
        Thread.ofVirtual().start(process::overflow).join();
        System.exit(1);
      }
    }
  }

  private void write() {
    Random random = new Random(1);
    WriteBatch batch = new WriteBatch();
    for (int row = 0; row < ROWS; row++) {
      byte[] value = new byte[1000];
      random.nextBytes(value);
      batch.put(Family.META, key(row), value);
    }
    engine.write(batch);
  }

  private static byte[] key(int row) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(row).array();
  }

  /// The rounds find the check interpreted at first, and then compiled.
  private void overflow() {
    for (int round = 0; round < 2; round++) {
      read();
      refused = 0;
      readAtEveryDepth();
      if (refused == 0) {
        return;
      }
      for (int i = 0; i < 30_000; i++) {
        var _ = engine.get(Family.INTENT, key(i));
      }
    }
    if (Thread.currentThread().isVirtual()) {
      System.exit(9);
    }
  }

  /// Fills the stack, and then reads in each frame on the way back until a read succeeds.
  @SuppressWarnings("InfiniteRecursion")
  private void readAtEveryDepth() {
    try {
      readAtEveryDepth();
    } catch (StackOverflowError _) {
      refused++;
      read();
    }
  }

  private void read() {
    nextRow = (nextRow + 7) % ROWS;
    if (engine.get(Family.META, key(nextRow)) == null) {
      throw new AssertionError("a row is missing");
    }
  }
}
