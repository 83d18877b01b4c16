package io.massifdb.server.embedded.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.kvapi.seam.Disk;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.engine.RocksSettings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ScratchStorageTest {
  private static final byte[] KEY = {1};

  @Test
  void theEngineSpillsOnceAndKeepsDataSnapshotsAndFiles() {
    AtomicInteger spills = new AtomicInteger();
    try (ScratchStorage storage =
        new ScratchStorage(
            10_000,
            () -> {
              spills.incrementAndGet();
              return RocksSettings.DEFAULT;
            })) {
      Engine engine = storage.engine();
      byte[] file = engine.buildFile(sink -> sink.accept(new byte[] {3}, KEY));
      for (int i = 0; i < 1_000; i++) {
        put(engine, Family.ofId(1 + i % 4), KEY, new byte[] {7});
      }
      assertThat(spills).as("overwriting takes no room").hasValue(0);
      try (Engine.Snapshot before = engine.snapshot()) {
        put(engine, Family.DATA, new byte[] {2}, new byte[20_000]);
        put(engine, Family.DATA, KEY, new byte[] {8});
        assertThat(before.get(Family.DATA, KEY)).containsExactly(7);
      }
      engine.ingest(file);
      assertThat(spills).hasValue(1);
      assertThat(engine.get(Family.DATA, KEY)).containsExactly(8);
      assertThat(engine.get(Family.HISTORY, KEY)).containsExactly(7);
      assertThat(engine.get(Family.DATA, new byte[] {2})).hasSize(20_000);
      assertThat(engine.get(Family.DATA, new byte[] {3})).isEqualTo(KEY);
    }
  }

  @Test
  void aKilledNodeCannotChangeTheEngineOfItsSuccessor() {
    try (ScratchStorage storage = new ScratchStorage(10_000, () -> RocksSettings.DEFAULT)) {
      Engine killed = new BorrowedEngine(storage.engine());
      put(killed, Family.DATA, KEY, new byte[] {1});
      killed.close();
      assertThatThrownBy(() -> put(killed, Family.DATA, KEY, new byte[] {2}))
          .hasMessageContaining("closed");
      assertThat(new BorrowedEngine(storage.engine()).get(Family.DATA, KEY)).containsExactly(1);
    }
  }

  @Test
  void aFileReadsTheSameOnTheHeapAndBeyond() throws IOException {
    try (ScratchDisk disk = new ScratchDisk();
        Disk.AppendFile file = disk.create("log/a", 4 << 20)) {
      file.write(1, ByteBuffer.wrap(new byte[] {5}));
      assertThat(file.read(0, 6)).containsExactly(0, 5, 0, 0, 0, 0);
      file.write(2 << 20, ByteBuffer.wrap(new byte[] {6}));
      disk.rename("log/a", "log/b");
      assertThat(disk.list("log")).containsExactly("b");
      assertThat(disk.list("")).containsExactly("log");
      assertThat(disk.size("log/b")).isEqualTo(4 << 20);
      assertThat(disk.read("log/b", 0, 3)).containsExactly(0, 5, 0);
      file.truncate((2 << 20) + 2);
      assertThat(file.read(2 << 20, 10)).containsExactly(6, 0);
    }
  }

  private static void put(Engine engine, Family family, byte[] key, byte[] value) {
    WriteBatch batch = new WriteBatch();
    batch.put(family, key, value);
    engine.write(batch);
  }
}
