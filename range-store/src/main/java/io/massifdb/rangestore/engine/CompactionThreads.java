package io.massifdb.rangestore.engine;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.util.concurrent.CompletableFuture;
import org.rocksdb.Env;
import org.rocksdb.Priority;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Starts RocksDB's compaction threads with a lower scheduling priority, so that statements get the
/// processors first. RocksDB's own switch sets the lowest priority, at which a busy node would
/// hardly compact at all.
final class CompactionThreads {
  private static final Logger LOG = LoggerFactory.getLogger(CompactionThreads.class);

  /// Such a thread gets about a tenth of the time that a competing one gets.
  static final int NICENESS = 10;

  private CompactionThreads() {}

  /// Call it before an engine opens, which would start the threads by itself. All engines of a
  /// process share them.
  static void start(int backgroundJobs) {
    // RocksDB leaves a quarter of the jobs to flushes, which writers wait for.
    int threads = Math.max(1, backgroundJobs - Math.max(1, backgroundJobs / 4));
    // On other systems a priority belongs to the whole process.
    if (!"Linux".equals(System.getProperty("os.name"))
        || Env.getDefault().getBackgroundThreads(Priority.LOW) >= threads) {
      return;
    }
    // Threads inherit their creator's priority, and a thread cannot raise its own again.
    CompletableFuture.runAsync(
            () -> {
              lowerOwnPriority();
              var _ = Env.getDefault().incBackgroundThreadsIfNeeded(threads, Priority.LOW);
            },
            task -> Thread.ofPlatform().name("start-compactions").start(task))
        .join();
  }

  @SuppressWarnings("restricted") // The node starts with native access enabled.
  private static void lowerOwnPriority() {
    try {
      Linker linker = Linker.nativeLinker();
      var _ =
          (int)
              linker
                  .downcallHandle(
                      linker.defaultLookup().findOrThrow("nice"),
                      FunctionDescriptor.of(JAVA_INT, JAVA_INT))
                  .invokeExact(NICENESS);
    } catch (Throwable e) {
      LOG.warn("compactions run at the priority of statements", e);
    }
  }
}
