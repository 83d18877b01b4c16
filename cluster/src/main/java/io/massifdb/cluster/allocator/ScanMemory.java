package io.massifdb.cluster.allocator;

import java.time.Duration;
import java.util.List;

/// The load that large scans put on one range. It comes in bursts, since each query reads other
/// tables, so it is averaged over minutes. Confined to the allocator's thread.
final class ScanMemory {
  private static final double MEMORY_SECONDS = 60;

  /// The scans are over when they stay below this part of their average for a minute.
  private static final double ENDED_PART = 0.01;

  private static final long ENDED_NANOS = Duration.ofMinutes(1).toNanos();

  /// The loads at which a range begins and ceases to count as scanned.
  private static final double SCANNED = 10;

  private static final double STILL_SCANNED = 2;

  private double latest;
  private double average;

  /// The average of [#average]. One average alone still swings with each pass over the tables, by
  /// enough to reverse a move.
  private double smooth;

  private boolean isScanned;
  private long lastNanos;
  private long seenNanos;

  ScanMemory(long nowNanos) {
    lastNanos = nowNanos;
  }

  void round(double scans, long nowNanos) {
    latest = scans;
    double fresh = 1 - StrictMath.exp(-(nowNanos - lastNanos) / 1e9 / MEMORY_SECONDS);
    lastNanos = nowNanos;
    average += (scans - average) * fresh;
    smooth += (average - smooth) * fresh;
    if (scans > ENDED_PART * average) {
      seenNanos = nowNanos;
    } else if (nowNanos - seenNanos > ENDED_NANOS) {
      average = 0;
      smooth = 0;
    }
    isScanned = recent() >= (isScanned ? STILL_SCANNED : SCANNED);
  }

  /// Shares the load out evenly when the range was split. New ranges would otherwise take minutes
  /// to reach their weight, and be moved as if they were light.
  ///
  /// @param parts the ranges that were split off
  void shareWith(List<ScanMemory> parts) {
    average /= parts.size() + 1;
    smooth /= parts.size() + 1;
    for (ScanMemory part : parts) {
      part.average = average;
      part.smooth = smooth;
      part.lastNanos = lastNanos;
      part.seenNanos = seenNanos;
    }
  }

  /// The load of the last seconds.
  double latest() {
    return latest;
  }

  /// The load of the last two minutes or so.
  double average() {
    return smooth;
  }

  /// Rises at once when scans begin, and outlasts the pauses between them.
  double recent() {
    return Math.max(latest, average);
  }

  boolean isScanned() {
    return isScanned;
  }
}
