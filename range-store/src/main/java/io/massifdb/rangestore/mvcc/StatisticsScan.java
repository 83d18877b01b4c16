package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.JournalKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.RangeStatistics;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Counts the versions and intents of a span, one entry at a time and in the order of their rows,
/// so that the caller can pause or stop at any row. Confined to one thread; close it.
public final class StatisticsScan implements AutoCloseable {
  private final KeySpan span;
  private final List<Source> sources = new ArrayList<>();
  private @Nullable Key lastVersioned;
  private RangeStatistics counted = RangeStatistics.ZERO;

  public StatisticsScan(EngineReader reader, KeySpan span) {
    this.span = span;
    byte[] lower = VersionKey.lowerBound(span.start());
    byte[] upper = VersionKey.upperBound(span.end());
    sources.add(new Source(AllVersions.open(reader, lower, upper), true));
    sources.add(
        new Source(
            reader.iterator(Family.INTENT, span.start().bytes(), span.end().bytes()), false));
  }

  public static RangeStatistics count(EngineReader reader, KeySpan span) {
    try (StatisticsScan scan = new StatisticsScan(reader, span)) {
      while (scan.nextRow() != null) {
        scan.step();
      }
      return scan.counted();
    }
  }

  /// The first row in [from, to) that has a version or an intent; null when there is none.
  public static @Nullable Key firstRow(EngineReader reader, Key from, Key to) {
    if (from.compareTo(to) >= 0) {
      return null;
    }
    try (StatisticsScan scan = new StatisticsScan(reader, new KeySpan(from, to))) {
      return scan.nextRow();
    }
  }

  /// The row of the entry that [#step] counts next; null at the end.
  public @Nullable Key nextRow() {
    Source next = next();
    return next == null ? null : next.row;
  }

  /// Counts one entry, if there is one.
  public void step() {
    Source next = next();
    if (next == null) {
      return;
    }
    if (span.contains(next.row)) {
      byte[] value = next.iterator.value();
      counted = counted.plus(next.versions ? version(next.row, value) : intent(next.row, value));
    }
    next.iterator.next();
    next.arrive();
  }

  public RangeStatistics counted() {
    return counted;
  }

  /// The first version met of a row is its newest.
  private RangeStatistics version(Key row, byte[] encoded) {
    byte[] value = Version.valueOf(encoded);
    long bytes = RangeStatistics.bytesOf(row, value);
    boolean live = value != null && !row.equals(lastVersioned) && !JournalKeys.contains(row);
    lastVersioned = row;
    return live ? RangeStatistics.ofNewKeys(1, bytes) : RangeStatistics.ofDeadVersions(1, bytes);
  }

  private static RangeStatistics intent(Key row, byte[] encoded) {
    long bytes = StatisticsDelta.bytesOf(row, Intent.decode(encoded));
    return new RangeStatistics(0, 0, 0, 0, bytes, 1, 0);
  }

  private @Nullable Source next() {
    Source first = null;
    byte[] lowest = null;
    for (Source source : sources) {
      byte[] key = source.key;
      if (key != null && (lowest == null || Arrays.compareUnsigned(key, lowest) < 0)) {
        first = source;
        lowest = key;
      }
    }
    return first;
  }

  @Override
  public void close() {
    sources.forEach(source -> source.iterator.close());
  }

  /// Versions or intents; `key` is null after the last.
  private static final class Source {
    final EngineIterator iterator;
    final boolean versions;
    byte @Nullable [] key;
    Key row = Key.MIN;

    Source(EngineIterator iterator, boolean versions) {
      this.iterator = iterator;
      this.versions = versions;
      iterator.seekToFirst();
      arrive();
    }

    void arrive() {
      byte[] at = iterator.isValid() ? iterator.key() : null;
      key = at;
      if (at != null) {
        row = versions ? VersionKey.keyOf(at) : new Key(at);
      }
    }
  }
}
