package io.massifdb.rangestore.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompactionThreadsTest {
  private static final Path OWN_THREAD = Path.of("/proc/thread-self");
  private static final int NICENESS_MAX = 19;

  @Test
  void compactionsGiveWayAndFlushesDoNot(@TempDir Path directory) throws IOException {
    assumeTrue(Files.exists(OWN_THREAD), "needs Linux");
    int own = nicenessOf(OWN_THREAD);
    RocksEngine.open(directory, RocksSettings.DEFAULT).close();

    // Another test may have started a compaction thread without an engine.
    assertThat(nicenessOfAll("rocksdb:low"))
        .contains(Math.min(NICENESS_MAX, own + CompactionThreads.NICENESS));
    assertThat(nicenessOfAll("rocksdb:high")).containsOnly(own);
    assertThat(nicenessOf(OWN_THREAD)).isEqualTo(own);
  }

  private static List<Integer> nicenessOfAll(String name) throws IOException {
    List<Integer> all = new ArrayList<>();
    try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/self/task"))) {
      for (Path thread : threads) {
        if (nameOf(thread).startsWith(name)) {
          all.add(nicenessOf(thread));
        }
      }
    }
    return all;
  }

  /// Returns an empty name for a thread that has just ended.
  private static String nameOf(Path thread) {
    try {
      return Files.readString(thread.resolve("comm"));
    } catch (IOException _) {
      return "";
    }
  }

  /// The niceness is the 17th field after the thread's name.
  private static int nicenessOf(Path thread) throws IOException {
    String status = Files.readString(thread.resolve("stat"));
    return Integer.parseInt(status.substring(status.lastIndexOf(')') + 2).split(" ", -1)[16]);
  }
}
