package io.massifdb.rangestore.engine;

import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/// Gives an engine as many files as a large store has. They do not overlap, so no compaction merges
/// them. As a program, it also flushes, reopens the engine and reads every file.
final class ManyFiles {
  private ManyFiles() {}

  static void main(String[] arguments) {
    Path store = Path.of(arguments[0]);
    int files = Integer.parseInt(arguments[1]);
    RocksSettings settings = new RocksSettings(8 << 20, 8 << 20, 2, 64);
    try (RocksEngine engine = RocksEngine.open(store, settings)) {
      ingest(engine, files);
      readAll(engine, files);
      WriteBatch batch = new WriteBatch();
      batch.put(Family.META, key(0), key(0));
      engine.write(batch);
      engine.flush();
    }
    try (RocksEngine engine = RocksEngine.open(store, settings)) {
      readAll(engine, files);
    }
  }

  static void ingest(Engine engine, int files) {
    for (int file = 0; file < files; file++) {
      byte[] key = key(file);
      engine.ingest(engine.buildFile(sink -> sink.accept(key, key)));
    }
  }

  private static void readAll(Engine engine, int files) {
    for (int file = 0; file < files; file++) {
      if (engine.get(Family.DATA, key(file)) == null) {
        throw new AssertionError("the row of file " + file + " is missing");
      }
    }
  }

  private static byte[] key(int file) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(file).array();
  }
}
