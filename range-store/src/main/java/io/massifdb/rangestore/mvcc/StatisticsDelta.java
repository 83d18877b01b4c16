package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.JournalKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.RangeStatistics;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.rangestore.intents.Intent;
import io.massifdb.rangestore.versions.Version;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Sums the effect of one command's writes on its range's statistics. A write replaces the key's
/// live version or intent, so their sizes are needed. The evaluator supplies those that it has
/// read, and only the others are looked up. Confined to one thread.
final class StatisticsDelta {
  private final @Nullable MvccReader reader;

  /// The size of each key's live version after the writes so far; 0 if it has none.
  private final Map<Key, Long> liveSizes = new HashMap<>();

  private final Map<Key, Long> intentSizes = new HashMap<>();
  private RangeStatistics sum = RangeStatistics.ZERO;

  /// Without a reader, a write to a key of unknown size makes the sum an estimate.
  StatisticsDelta(@Nullable MvccReader reader) {
    this.reader = reader;
  }

  static long bytesOf(Key key, @Nullable Intent intent) {
    if (intent == null) {
      return 0;
    }
    long bytes = RangeStatistics.bytesOf(key, null);
    for (Intent.Provisional provisional : intent.values()) {
      byte[] value = provisional.value();
      bytes += value == null ? 0 : value.length;
    }
    return bytes;
  }

  private static long liveBytesOf(Key key, @Nullable Version newest) {
    byte[] value = newest == null ? null : newest.value();
    return value == null || JournalKeys.contains(key) ? 0 : RangeStatistics.bytesOf(key, value);
  }

  void foundNewest(Key key, @Nullable Version newest) {
    liveSizes.putIfAbsent(key, liveBytesOf(key, newest));
  }

  void foundIntent(Key key, @Nullable Intent intent) {
    intentSizes.putIfAbsent(key, bytesOf(key, intent));
  }

  void version(Key key, byte @Nullable [] value) {
    long bytes = RangeStatistics.bytesOf(key, value);
    long live = value == null || JournalKeys.contains(key) ? 0 : bytes;
    Long known = liveSizes.put(key, live);
    long before =
        known != null
            ? known
            : reader == null ? 0 : liveBytesOf(key, reader.newestSince(key, Timestamp.MAX));
    int keys = Long.signum(live) - Long.signum(before);
    add(new RangeStatistics(live - before, keys, bytes, 1, 0, 0, estimates(known)));
  }

  /// Returns whether the key had an intent.
  boolean intent(Key key, @Nullable Intent intent) {
    long bytes = bytesOf(key, intent);
    Long known = intentSizes.put(key, bytes);
    long before = known != null ? known : reader == null ? 0 : bytesOf(key, reader.intent(key));
    int intents = Long.signum(bytes) - Long.signum(before);
    add(new RangeStatistics(0, 0, 0, 0, bytes - before, intents, estimates(known)));
    return before > 0;
  }

  private int estimates(@Nullable Long known) {
    return known == null && reader == null ? 1 : 0;
  }

  void add(RangeStatistics change) {
    // Unlike a range's count of estimates, a change to it may be negative.
    sum = sum.plus(change).withEstimates(sum.estimates() + change.estimates());
  }

  RangeStatistics sum() {
    return sum;
  }
}
