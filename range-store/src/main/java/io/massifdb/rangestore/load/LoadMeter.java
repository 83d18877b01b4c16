package io.massifdb.rangestore.load;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.GroupKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.settings.ClusterSettings;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.DoubleAdder;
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

  /// The weight of large batches makes a range busy only after this time, so that one large
  /// statement does not delay the merge of the ranges that it has emptied.
  private static final long HEAVY_NANOS = Duration.ofSeconds(30).toNanos();

  /// A batch with more requests is bulk work, for which a hop between nodes matters little.
  private static final int SHORT_REQUESTS_MAX = 16;

  private final ClusterSettings settings;
  private final SplitFinder finder;
  private final LongAdder reads = new LongAdder();
  private final LongAdder writes = new LongAdder();
  private final DoubleAdder scans = new DoubleAdder();
  private final DoubleAdder largeWrites = new DoubleAdder();
  private final Map<NodeId, LongAdder> gateways = new ConcurrentHashMap<>(2);
  private final GroupMeter groups = new GroupMeter();
  private final ReentrantLock lock = new ReentrantLock();
  private final @Nullable Key[] sample = new @Nullable Key[SAMPLE_KEYS];

  /// Not guarded: a lost update only delays a sample.
  private int untilSample;

  /// Whether a sample has shown a tenant group; other ranges need not look at each key. Not guarded
  /// for readers, who may miss a few batches.
  private boolean hasGroups;

  private int sampled;
  private long sinceNanos;
  private RangeLoad load = RangeLoad.NONE;

  /// How much of the average rests on measurements; less than 1 for a while after a restart.
  private double weight = 1;

  private @Nullable Long busyNanos;

  /// When the weighted load was last seen below the level of a busy range.
  private long lightNanos;

  public LoadMeter(long nowNanos, ClusterSettings settings, SplitFinder finder) {
    this.sinceNanos = nowNanos;
    this.lightNanos = nowNanos;
    this.settings = settings;
    this.finder = finder;
  }

  /// Discards the measurements, which would mislead after a new lease or a split.
  public void restart(long nowNanos) {
    lock.lock();
    try {
      reads.reset();
      writes.reset();
      scans.reset();
      largeWrites.reset();
      gateways.clear();
      groups.clear();
      weight = 0;
      sinceNanos = nowNanos;
      load = next(0, 0, 0, 0, RangeLoad.NONE.gateways(), nowNanos);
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
        Key key = batch.getFirst().span().start();
        sample[sampled] = key;
        hasGroups |= GroupKeys.ALL.contains(key);
        finder.sample(batch, !readOnly);
        sampled = (sampled + 1) % SAMPLE_KEYS;
      } finally {
        lock.unlock();
      }
    }
    if (hasGroups) {
      groups.note(batch.getFirst().span().start());
    }
  }

  /// Adds what a batch that [#note] has counted cost beyond a small request. Background work, such
  /// as a backup, gives way to statements, and is no reason to move anything.
  public void noteAnswers(List<Answer> answers, boolean readOnly) {
    long rows = BatchWeight.surplus(answers, readOnly);
    if (rows > 0 && !Work.isBackground()) {
      (readOnly ? scans : largeWrites).add((double) rows / BatchWeight.ROWS_PER_REQUEST);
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
        groups.advance(seconds, fresh / weight);
        load =
            next(
                average(load.reads(), (double) reads.sumThenReset(), seconds, fresh / weight),
                average(load.writes(), (double) writes.sumThenReset(), seconds, fresh / weight),
                average(load.scans(), scans.sumThenReset(), seconds, fresh / weight),
                average(load.largeWrites(), largeWrites.sumThenReset(), seconds, fresh / weight),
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
      float rate =
          average(
              load.gateways().getOrDefault(node, 0f),
              (double) counted.sumThenReset(),
              seconds,
              share);
      if (rate > 0) {
        rates.put(node, rate);
      }
    });
    return Collections.unmodifiableSortedMap(rates);
  }

  static float average(float before, double count, double seconds, double share) {
    if (count == 0 && before == 0) {
      return 0;
    }
    double rate = before * (1 - share) + count / seconds * share;
    return rate < RATE_MIN ? 0 : (float) rate;
  }

  private RangeLoad next(
      float readRate,
      float writeRate,
      float scanRate,
      float largeWriteRate,
      SortedMap<NodeId, Float> byGateway,
      long nowNanos) {
    double splitLoad = settings.get(LoadSettings.SPLIT_LOAD).doubleValue();
    double requests = readRate + writeRate;
    double work = requests + scanRate + largeWriteRate;
    Key splitKey = finder.look(work >= splitLoad, nowNanos);
    if (work * BUSY_PART < splitLoad) {
      lightNanos = nowNanos;
    }
    if (requests * BUSY_PART >= splitLoad
        || splitKey != null
        || nowNanos - lightNanos >= HEAVY_NANOS) {
      busyNanos = nowNanos;
    }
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
    RangeLoad next =
        new RangeLoad(
            readRate,
            writeRate,
            median,
            hits > SAMPLE_KEYS / 2,
            splitKey,
            byGateway,
            scanRate,
            largeWriteRate,
            groups.loads(work / requests));
    if (next.ofGroups() >= LoadSettings.groupInUseLoad(settings)) {
      busyNanos = nowNanos;
    }
    return next;
  }
}
