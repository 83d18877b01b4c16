package io.massifdb.server.security.encryption;

import io.massifdb.kvapi.encryption.KeyRing;
import io.massifdb.kvapi.encryption.WrappingKey;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.task.PeriodicTask;
import io.massifdb.rangestore.engine.EngineFolder;
import io.massifdb.rangestore.engine.FileHeaders;
import io.massifdb.rangestore.engine.RocksEngine;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Rewrites the engine's files that are plain or under an older data key, while the node serves.
/// Thread-safe.
public final class EngineRewrite implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(EngineRewrite.class);

  /// The pause between steps leaves most of the disk's time to statements.
  private static final Duration PAUSE = Duration.ofMillis(500);

  private static final Duration AFTER_FAILURE = Duration.ofSeconds(30);

  /// A count reads the header of every file.
  private static final int STEPS_PER_COUNT = 20;

  private final RocksEngine engine;
  private final EngineFolder folder;
  private final KeyRing ring;
  private final PeriodicTask task;
  private final ReentrantLock stepping = new ReentrantLock();
  private volatile long plainBytes;
  private @Nullable WrappingKey finishedFor;
  private long steps;

  public EngineRewrite(RocksEngine engine, Path data, KeyRing ring, Clock clock)
      throws IOException {
    this.engine = engine;
    this.folder = new EngineFolder(data);
    this.ring = ring;
    this.plainBytes = countPlainBytes();
    this.task =
        new PeriodicTask(
            "store-encryption",
            clock,
            () -> PAUSE,
            this::step,
            e -> LOG.warn("encrypting the engine's files failed and is tried again", e));
  }

  public void start(Scheduler scheduler) {
    // A step compacts in native code, which would hold a carrier thread.
    task.retryAfter(AFTER_FAILURE).startOnOwnThread(scheduler);
  }

  /// The size of the files that are not encrypted yet, some seconds ago. Once 0, it stays 0.
  public long plainBytes() {
    return plainBytes;
  }

  private void step() throws IOException {
    stepping.lock();
    try {
      WrappingKey active = ring.keys().getFirst();
      if (task.isClosed() || (active.equals(finishedFor) && plainBytes == 0)) {
        return;
      }
      boolean more = engine.reencryptSome();
      if (plainBytes > 0 && (!more || ++steps % STEPS_PER_COUNT == 0)) {
        plainBytes = countPlainBytes();
        if (plainBytes == 0) {
          LOG.info("all files of the data directory are encrypted");
        }
      }
      finishedFor = more ? null : active;
    } finally {
      stepping.unlock();
    }
  }

  /// A repair may have set a plain engine aside, and deletes it when it is done.
  private long countPlainBytes() throws IOException {
    long bytes = FileHeaders.usage(folder.path()).plain().bytes();
    for (Path kept : folder.kept()) {
      bytes += FileHeaders.usage(kept).plain().bytes();
    }
    return bytes;
  }

  /// Waits for the present step, so that the engine can close.
  @Override
  public void close() {
    stepping.lock();
    try {
      task.close();
    } finally {
      stepping.unlock();
    }
  }
}
