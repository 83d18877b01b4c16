package io.massifdb.server.seam;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// Ends the process of a failed node with exit code 1, so that its supervisor starts it again. An
/// orderly stop needs memory and the threads that may have died, so a thread that was started
/// beforehand halts the JVM after a short time. Acknowledged writes are in the Raft log.
public final class ProcessExit {
  private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final Semaphore BEGUN = new Semaphore(0);
  private static final byte[] LAST_WORDS =
      "massif: the process ends because a node has failed\n".getBytes(US_ASCII);

  private ProcessExit() {}

  /// Only a `main` method may call this: an application that embeds a node keeps its process.
  public static void arm() {
    Runtime runtime = Runtime.getRuntime();
    // This call loads the JDK's shutdown classes, which a full heap would not allow later.
    runtime.removeShutdownHook(Thread.currentThread());
    Thread.ofPlatform().daemon().name("exit-watch").start(() -> watch(runtime));
  }

  /// Starts the countdown. It allocates nothing, and has no effect unless [#arm] was called.
  public static void begin() {
    BEGUN.release();
  }

  private static void watch(Runtime runtime) {
    BEGUN.acquireUninterruptibly();
    try {
      long end = System.nanoTime() + GRACE_NANOS;
      for (long left = GRACE_NANOS; left > 0; left = end - System.nanoTime()) {
        LockSupport.parkNanos(left);
      }
      System.err.write(LAST_WORDS, 0, LAST_WORDS.length);
    } finally {
      runtime.halt(1);
    }
  }
}
