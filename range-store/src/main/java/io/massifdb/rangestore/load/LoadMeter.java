package io.massifdb.rangestore.load;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.settings.ClusterSettings;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Measures a replica's load as a moving average. Requests only increment counters, and the average
/// is computed on demand, so an idle replica costs nothing. Thread-safe.
public final class LoadMeter {
  /// After this time, a burst has about a third of its weight left.
  private static final double MEMORY_SECONDS = 5;

  private static final double STEP_SECONDS_MIN = 0.1;
  private static final double RATE_MIN = 0.05;

  /// A prime, so that a client's repeating pattern is not always sampled at the same point.
  private static final int SAMPLE_EVERY = 17;

  private static final int SAMPLE_KEYS = 16;

  /// A range is busy from the split load divided by this. Two ranges below that are together still
  /// far from a split.
  private static final int BUSY_PART = 8;

  /// A batch with more requests is bulk work, for which a hop between nodes matters little.
  private static final int SHORT_REQUESTS_MAX = 16;

  private final ClusterSettings settings;
  private final SplitFinder finder;
  private final LongAdder reads = new LongAdder();
  private final LongAdder writes = new LongAdder();
  private final Map<NodeId, LongAdder> gateways = new ConcurrentHashMap<>(2);
  private final ReentrantLock lock = new ReentrantLock();
  private final @Nullable Key[] sample = new @Nullable Key[SAMPLE_KEYS];

  /// Not guarded: a lost update only delays a sample.
  private int untilSample;

  private int sampled;
  private long sinceNanos;
  private RangeLoad load = RangeLoad.NONE;

  /// How much of the average rests on measurements; less than 1 for a while after a restart.
  private double weight = 1;

  private @Nullable Long busyNanos;

  public LoadMeter(long nowNanos, ClusterSettings settings, SplitFinder finder) {
    this.sinceNanos = nowNanos;
    this.settings = settings;
    this.finder = finder;
  }

  /// Discards the measurements, which would mislead after a new lease or a split.
  public void restart(long nowNanos) {
    lock.lock();
    try {
      reads.reset();
      writes.reset();
      gateways.clear();
      weight = 0;
      sinceNanos = nowNanos;
      load = next(0, 0, RangeLoad.NONE.gateways(), nowNanos);
    } finally {
      lock.unlock();
    }
  }

  /// Whether any reading within the merge delay found the range busy.
  public boolean wasBusy(long nowNanos) {
    lock.lock();
    try {
      var _ = read(nowNanos);
      return busyNanos != null
          && nowNanos - busyNanos < settings.get(LoadSettings.MERGE_DELAY).toNanos();
    } finally {
      lock.unlock();
    }
  }

  public void noteBusy(long nowNanos) {
    lock.lock();
    try {
      busyNanos = nowNanos;
    } finally {
      lock.unlock();
    }
  }

  public CommitSample sampledCommits() {
    lock.lock();
    try {
      return finder.commits();
    } finally {
      lock.unlock();
    }
  }

  public void note(List<Request> batch, boolean readOnly) {
    (readOnly ? reads : writes).increment();
    if (--untilSample < 0 && lock.tryLock()) {
      try {
        untilSample = SAMPLE_EVERY - 1;
        sample[sampled] = batch.getFirst().span().start();
        finder.sample(batch, !readOnly);
        sampled = (sampled + 1) % SAMPLE_KEYS;
      } finally {
        lock.unlock();
      }
    }
  }

  /// Counts a batch for its gateway. Scans and bulk loads are left out, because they gain more from
  /// many nodes than from a near one.
  public void noteGateway(NodeId gateway, List<Request> batch) {
    if (batch.getLast() instanceof Request.EndTransaction
        || (batch.size() <= SHORT_REQUESTS_MAX && batch.getFirst().span().isPoint())) {
      gateways.computeIfAbsent(gateway, _ -> new LongAdder()).increment();
    }
  }

  public RangeLoad read(long nowNanos) {
    lock.lock();
    try {
      double seconds = (nowNanos - sinceNanos) / 1e9;
      if (seconds >= STEP_SECONDS_MIN) {
        sinceNanos = nowNanos;
        double fresh = 1 - StrictMath.exp(-seconds / MEMORY_SECONDS);
        weight += (1 - weight) * fresh;
        load =
            next(
                average(load.reads(), reads, seconds, fresh / weight),
                average(load.writes(), writes, seconds, fresh / weight),
                gatewayRates(seconds, fresh / weight),
                nowNanos);
      }
      return load;
    } finally {
      lock.unlock();
    }
  }

  private SortedMap<NodeId, Float> gatewayRates(double seconds, double share) {
    SortedMap<NodeId, Float> rates = new TreeMap<>();
    gateways.forEach((node, counted) -> {
      float rate = average(load.gateways().getOrDefault(node, 0f), counted, seconds, share);
      if (rate > 0) {
        rates.put(node, rate);
      }
    });
    return Collections.unmodifiableSortedMap(rates);
  }

  private static float average(float before, LongAdder counted, double seconds, double share) {
    long count = counted.sumThenReset();
    if (count == 0 && before == 0) {
      return 0;
    }
    double rate = before * (1 - share) + count / seconds * share;
    return rate < RATE_MIN ? 0 : (float) rate;
  }

  private RangeLoad next(
      float readRate, float writeRate, SortedMap<NodeId, Float> byGateway, long nowNanos) {
    double ofSplitLoad =
        (readRate + writeRate) / settings.get(LoadSettings.SPLIT_LOAD).doubleValue();
    if (ofSplitLoad * BUSY_PART >= 1) {
      busyNanos = nowNanos;
    }
    Key splitKey = finder.look(ofSplitLoad >= 1, nowNanos);
    if (readRate == 0 && writeRate == 0) {
      Arrays.fill(sample, null);
      untilSample = 0;
      return RangeLoad.NONE;
    }
    List<Key> keys = Arrays.stream(sample).filter(Objects::nonNull).sorted().toList();
    if (keys.isEmpty()) {
      return new RangeLoad(readRate, writeRate, null, false, null);
    }
    Key median = keys.get(keys.size() / 2);
    long hits = keys.stream().filter(median::equals).count();
    return new RangeLoad(readRate, writeRate, median, hits > SAMPLE_KEYS / 2, splitKey, byGateway);
  }
}
