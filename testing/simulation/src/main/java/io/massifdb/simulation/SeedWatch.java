package io.massifdb.simulation;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Ends a seed that a bug has sent round in circles. All of a simulation happens on one thread,
/// which nobody can stop from outside; but when the bug is taken out the circle ends by itself.
final class SeedWatch implements AutoCloseable {
  private static final Duration PROCESSOR_TIME_MAX = Duration.ofSeconds(30);

  private final long watched = Thread.currentThread().threadId();
  private final long beganNanos = used();
  private final Runnable remedy;
  private final CountDownLatch over = new CountDownLatch(1);
  private volatile boolean struck;

  SeedWatch(Runnable remedy) {
    this.remedy = remedy;
    Thread.ofPlatform().daemon().name("seed watch").start(this::watch);
  }

  boolean hasStruck() {
    return struck;
  }

  private void watch() {
    try {
      while (!over.await(1, TimeUnit.SECONDS)) {
        if (!struck && used() - beganNanos > PROCESSOR_TIME_MAX.toNanos()) {
          struck = true;
          remedy.run();
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private long used() {
    return ManagementFactory.getThreadMXBean().getThreadCpuTime(watched);
  }

  @Override
  public void close() {
    over.countDown();
  }
}
