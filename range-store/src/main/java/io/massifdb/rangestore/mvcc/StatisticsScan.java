package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.JournalKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.RangeStatistics;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.rangestore.intents.IntentRun;
import io.massifdb.rangestore.intents.StoredIntents;
import io.massifdb.rangestore.versions.AllVersions;
import io.massifdb.rangestore.versions.Version;
import io.massifdb.rangestore.versions.VersionKey;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Counts the versions and intents of a span, one entry at a time and in the order of their rows,
/// so that the caller can pause or stop at any row. Confined to one thread; close it.
public final class StatisticsScan implements AutoCloseable {
  private final KeySpan span;
  private final EngineIterator versions;
  private final StoredIntents intents;

  /// The next version's engine key and row, and the next intent; null after the last.
  private byte @Nullable [] versionKey;

  private @Nullable Key versionRow;
  private IntentRun.@Nullable Member intent;
  private @Nullable Key lastVersioned;
  private RangeStatistics counted = RangeStatistics.ZERO;

  public StatisticsScan(EngineReader reader, KeySpan span) {
    this.span = span;
    versions =
        AllVersions.open(
            reader, VersionKey.lowerBound(span.start()), VersionKey.upperBound(span.end()));
    intents = new StoredIntents(reader, span);
    versions.seekToFirst();
    arrive();
    intent = intents.next();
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
    IntentRun.Member next = nextIntent();
    return next != null ? next.key() : versionRow;
  }

  /// Counts one entry, if there is one.
  public void step() {
    IntentRun.Member next = nextIntent();
    Key row = versionRow;
    if (next != null) {
      long bytes = StatisticsDelta.bytesOf(next.key(), next.intent());
      counted = counted.plus(new RangeStatistics(0, 0, 0, 0, bytes, 1, 0));
      intent = intents.next();
    } else if (row != null) {
      if (span.contains(row)) {
        counted = counted.plus(version(row, versions.value()));
      }
      versions.next();
      arrive();
    }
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

  /// Returns the next intent if it comes before the next version.
  private IntentRun.@Nullable Member nextIntent() {
    IntentRun.Member next = intent;
    return next != null
            && (versionKey == null || Arrays.compareUnsigned(next.key().bytes(), versionKey) < 0)
        ? next
        : null;
  }

  private void arrive() {
    byte[] key = versions.isValid() ? versions.key() : null;
    versionKey = key;
    versionRow = key == null ? null : VersionKey.keyOf(key);
  }

  @Override
  public void close() {
    versions.close();
    intents.close();
  }
}
