package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Request;
import io.massifdb.rangestore.RangeLoad;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Measures a replica's load as a moving average. Requests only count; the arithmetic is done for
 * whoever asks, so an idle replica costs nothing. Safe for all threads.
 */
final class LoadMeter {
  /** After so long, a burst has about a third of its weight left. */
  private static final double MEMORY_SECONDS = 5;

  private static final double STEP_SECONDS_MIN = 0.1;
  private static final double RATE_MIN = 0.05;

  /** A prime, so that a client's repeating pattern is not always met at the same place. */
  private static final int SAMPLE_EVERY = 17;

  private static final int SAMPLE_KEYS = 16;

  private final LongAdder reads = new LongAdder();
  private final LongAdder writes = new LongAdder();
  private final ReentrantLock lock = new ReentrantLock();
  private final @Nullable Key[] sample = new @Nullable Key[SAMPLE_KEYS];

  /** Not guarded: a lost update only delays a sample. */
  private int untilSample;

  private int sampled;
  private long sinceNanos;
  private RangeLoad load = RangeLoad.NONE;

  LoadMeter(long nowNanos) {
    sinceNanos = nowNanos;
  }

  void note(Request first, boolean readOnly) {
    (readOnly ? reads : writes).increment();
    if (--untilSample < 0 && lock.tryLock()) {
      try {
        untilSample = SAMPLE_EVERY - 1;
        sample[sampled] = first.span().start();
        sampled = (sampled + 1) % SAMPLE_KEYS;
      } finally {
        lock.unlock();
      }
    }
  }

  RangeLoad read(long nowNanos) {
    lock.lock();
    try {
      double seconds = (nowNanos - sinceNanos) / 1e9;
      if (seconds >= STEP_SECONDS_MIN) {
        sinceNanos = nowNanos;
        load = next(average(load.reads(), reads, seconds), average(load.writes(), writes, seconds));
      }
      return load;
    } finally {
      lock.unlock();
    }
  }

  private static float average(float before, LongAdder counted, double seconds) {
    long count = counted.sumThenReset();
    if (count == 0 && before == 0) {
      return 0;
    }
    double kept = StrictMath.exp(-seconds / MEMORY_SECONDS);
    double rate = before * kept + count / seconds * (1 - kept);
    return rate < RATE_MIN ? 0 : (float) rate;
  }

  private RangeLoad next(float readRate, float writeRate) {
    if (readRate == 0 && writeRate == 0) {
      Arrays.fill(sample, null);
      untilSample = 0;
      return RangeLoad.NONE;
    }
    List<Key> keys = Arrays.stream(sample).filter(Objects::nonNull).sorted().toList();
    if (keys.isEmpty()) {
      return new RangeLoad(readRate, writeRate, null, false);
    }
    Key median = keys.get(keys.size() / 2);
    long hits = keys.stream().filter(median::equals).count();
    return new RangeLoad(readRate, writeRate, median, hits > SAMPLE_KEYS / 2);
  }
}
