package io.massifdb.simulation;

import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.Timeline;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// How long the background threads of a store wait for a processor during one fault. Each thread
/// waits never, now and then, or whenever it is ready to run, so that the threads overtake each
/// other.
final class SlowWorkers {
  /// The beginnings of the threads' names.
  private static final List<String> WORKERS =
      List.of(
          "raft-apply",
          "raft-flush",
          "raft-snapshots",
          "snapshot-",
          "stray replicas",
          "splits",
          "merges",
          "merge-recovery",
          "garbage-collection",
          "move-history",
          "compaction",
          "give back files",
          "begin lease",
          "forget locks",
          "publish ");

  private static final List<Double> CHANCES = List.of(0.0, 0.0, 0.2, 1.0, 1.0);

  private final Timeline timeline;
  private final long endNanos;
  private final SeededRandom random;
  private final Map<String, Double> chances = new TreeMap<>();

  SlowWorkers(Timeline timeline, Duration length, SeededRandom random) {
    this.timeline = timeline;
    this.endNanos = timeline.nowNanos() + length.toNanos();
    this.random = random;
  }

  /// Draws the wait of a thread that is ready to run. No wait outlasts the fault.
  Duration delayOf(String thread) {
    if (WORKERS.stream().noneMatch(thread::startsWith)) {
      return Duration.ZERO;
    }
    double chance =
        chances.computeIfAbsent(thread, _ -> CHANCES.get(random.nextInt(CHANCES.size())));
    long leftNanos = Math.max(0, endNanos - timeline.nowNanos());
    return random.chance(chance)
        ? Duration.ofNanos((long) (random.nextDouble() * leftNanos))
        : Duration.ZERO;
  }
}
