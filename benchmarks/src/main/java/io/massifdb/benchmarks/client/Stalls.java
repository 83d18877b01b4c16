package io.massifdb.benchmarks.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

/// The times in which no client of a load succeeded. That is what an application as a whole notices
/// of a fault. Thread-safe.
public final class Stalls {
  private static final long RECORDED_MILLIS_MIN = 200;
  private static final long ANNOUNCED_MILLIS_MIN = 4_000;

  /// Wall-clock milliseconds, so that a script can relate them to its faults and to the nodes'
  /// logs.
  private record Stall(long fromMillis, long toMillis) {}

  private final ReentrantLock lock = new ReentrantLock();
  private final List<Stall> recorded = new ArrayList<>();
  private long lastMillis = System.currentTimeMillis();
  private long longestMillis;
  private boolean announced;

  /// Notes a success, or the end of the load. Returns the milliseconds since the last success.
  public long end() {
    lock.lock();
    try {
      long now = System.currentTimeMillis();
      long millis = now - lastMillis;
      if (millis >= RECORDED_MILLIS_MIN) {
        recorded.add(new Stall(lastMillis, now));
      }
      longestMillis = Math.max(longestMillis, millis);
      lastMillis = now;
      announced = false;
      return millis;
    } finally {
      lock.unlock();
    }
  }

  /// Prints one line for a long stall while it still lasts, so that its cause can be looked at.
  public void announceIfLong() {
    lock.lock();
    try {
      if (!announced && System.currentTimeMillis() - lastMillis >= ANNOUNCED_MILLIS_MIN) {
        announced = true;
        System.out.println("stalled since " + Instant.ofEpochMilli(lastMillis));
      }
    } finally {
      lock.unlock();
    }
  }

  public double longestSeconds() {
    lock.lock();
    try {
      return longestMillis / 1e3;
    } finally {
      lock.unlock();
    }
  }

  /// Writes a line for each stall: its beginning, a tab and its end.
  public void writeTo(Path file) throws IOException {
    lock.lock();
    try {
      Files.write(file, recorded.stream().map(it -> it.fromMillis + "\t" + it.toMillis).toList());
    } finally {
      lock.unlock();
    }
  }
}
