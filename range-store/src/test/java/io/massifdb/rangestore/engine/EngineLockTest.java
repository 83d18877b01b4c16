package io.massifdb.rangestore.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A start shrinks the files of a directory only under this lock.
class EngineLockTest {
  @Test
  void anEngineThatIsOpenInThisProcessCannotBeLocked(@TempDir Path data) throws IOException {
    EngineFolder folder = new EngineFolder(data);
    folder.lock().orElseThrow().close();
    try (RocksEngine _ = RocksEngine.open(folder.path(), RocksSettings.DEFAULT)) {
      assertThat(folder.lock()).isEmpty();
    }
    folder.lock().orElseThrow().close();
  }
}
