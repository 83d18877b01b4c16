package io.massifdb.benchmarks.tpcc;

import java.time.Duration;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/// Counts the transactions that the terminals finished in the measured time. Thread-safe.
final class Tally {
  private static final long LATENCY_MICROS_MAX = 600_000_000L;

  private record Counts(Histogram latencyMicros, LongAdder retries, LongAdder rollbacks) {}

  private final Map<Kind, Counts> counts = new EnumMap<>(Kind.class);

  Tally() {
    for (Kind kind : Kind.values()) {
      counts.put(
          kind,
          new Counts(
              new ConcurrentHistogram(LATENCY_MICROS_MAX, 3), new LongAdder(), new LongAdder()));
    }
  }

  void add(Kind kind, long nanos, int retries, boolean committed) {
    Counts of = of(kind);
    of.latencyMicros.recordValue(Math.min(nanos / 1000, LATENCY_MICROS_MAX));
    of.retries.add(retries);
    of.rollbacks.add(committed ? 0 : 1);
  }

  private Counts of(Kind kind) {
    return Objects.requireNonNull(counts.get(kind));
  }

  /// Orders that were rolled back as demanded count for tpmC (clause 5.4.2).
  String report(Duration measured) {
    StringBuilder text =
        new StringBuilder(
            "transaction     count  share  retries  rollbacks   p50 ms   p90 ms   p99 ms   max"
                + " ms\n");
    long all = counts.values().stream().mapToLong(it -> it.latencyMicros.getTotalCount()).sum();
    counts.forEach((kind, of) -> text.append(line(kind, of, all)).append('\n'));
    double minutes = measured.toMillis() / 60e3;
    return text
        + String.format(
            Locale.ROOT,
            "tpmC %.1f; %d transactions in %d s",
            of(Kind.NEW_ORDER).latencyMicros.getTotalCount() / minutes,
            all,
            measured.toSeconds())
        + (all == 0 ? "\nno transaction ended in that time; raise --seconds" : "");
  }

  private static String line(Kind kind, Counts of, long all) {
    Histogram micros = of.latencyMicros;
    String name = kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
    if (micros.getTotalCount() == 0) {
      return String.format(Locale.ROOT, "%-12s %8d", name, 0);
    }
    return String.format(
        Locale.ROOT,
        "%-12s %8d %5.1f%% %8d %10d %8.2f %8.2f %8.2f %8.2f",
        name,
        micros.getTotalCount(),
        100.0 * micros.getTotalCount() / all,
        of.retries.sum(),
        of.rollbacks.sum(),
        micros.getValueAtPercentile(50) / 1e3,
        micros.getValueAtPercentile(90) / 1e3,
        micros.getValueAtPercentile(99) / 1e3,
        micros.getMaxValue() / 1e3);
  }
}
