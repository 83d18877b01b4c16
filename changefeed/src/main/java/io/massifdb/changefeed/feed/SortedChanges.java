package io.massifdb.changefeed.feed;

import io.massifdb.execution.memory.MemoryBudget;
import io.massifdb.execution.spill.EntrySorter;
import io.massifdb.kvapi.Change;
import io.massifdb.kvapi.JournalKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Sorts changes by timestamp and key, on disk if there are many. A transaction's journal entries
/// come before its rows, in the order written. All changes must be added before the first is read.
/// Confined to one thread. The sorted entries are:
///
/// - key: timestamp (8 bytes), journal position (8), key
/// - value: writer (8), length of the value (4; -1 for none), length of the previous value (4),
///   both values
final class SortedChanges implements AutoCloseable {
  private static final int SAMPLES = 256;

  /// Memory allowed beyond the sorter's share, for the entry that overflows it.
  private static final long ENTRY_BYTES_MAX = 1L << 30;

  private final EntrySorter sorter;
  private final long bytesPerSample;

  /// The timestamp of one change in every `bytesPerSample`.
  private final List<Timestamp> samples = new ArrayList<>();

  private int samplesMax = SAMPLES;
  private long unsampledBytes;
  private @Nullable Supplier<@Nullable KeyValue> sorted;
  private @Nullable KeyValue entry;
  private @Nullable Change first;

  SortedChanges(FeedServices services) {
    long bytes =
        Math.min(
            services.settings().get(FeedServices.SORT_BYTES), services.memory().limitBytes() / 8);
    sorter =
        new EntrySorter(
            new MemoryBudget(bytes, bytes + ENTRY_BYTES_MAX, services.memory()),
            bytes,
            services.spill());
    bytesPerSample = Math.max(1, services.settings().get(FeedServices.WINDOW_BYTES) / SAMPLES);
  }

  void add(Change change) {
    byte[] value = Objects.requireNonNullElse(change.value(), new byte[0]);
    byte[] before = Objects.requireNonNullElse(change.before(), new byte[0]);
    sorter.add(
        new Key(
            ByteBuffer.allocate(16 + change.key().length())
                .putLong(change.at().value())
                .putLong(
                    JournalKeys.contains(change.key())
                        ? JournalKeys.position(change.key())
                        : Long.MAX_VALUE)
                .put(change.key().bytes())
                .array()),
        ByteBuffer.allocate(16 + value.length + before.length)
            .putLong(change.writer().begin().value())
            .putInt(change.value() == null ? -1 : value.length)
            .putInt(change.before() == null ? -1 : before.length)
            .put(value)
            .put(before)
            .array());
    for (unsampledBytes += change.bytes();
        unsampledBytes >= bytesPerSample;
        unsampledBytes -= bytesPerSample) {
      samples.add(change.at());
    }
  }

  /// Returns where the window should end: at `end`, or at the median timestamp if there are too
  /// many changes. A transaction is never split, however large.
  Timestamp affordableEnd(Timestamp end) {
    if (samples.size() < samplesMax) {
      return end;
    }
    samples.sort(null);
    Timestamp median = samples.get(samples.size() / 2);
    samples.removeIf(median::isBefore);
    samplesMax = Math.max(SAMPLES, 2 * samples.size());
    return median;
  }

  /// The first change that has not been removed; null at the end.
  @Nullable Change peek() {
    if (sorted == null) {
      sorted = sorter.cursor();
      remove();
    }
    return first;
  }

  /// Skips duplicates: the rows of a commit that changes the scope are read twice where the old and
  /// new spans overlap.
  void remove() {
    Key removed = entry == null ? null : entry.key();
    do {
      entry = Objects.requireNonNull(sorted).get();
    } while (entry != null && entry.key().equals(removed));
    first = entry == null ? null : decode(entry);
  }

  private static Change decode(KeyValue entry) {
    byte[] key = entry.key().bytes();
    ByteBuffer rest = ByteBuffer.wrap(Objects.requireNonNull(entry.value()));
    TransactionId writer = new TransactionId(new Timestamp(rest.getLong()));
    int valueLength = rest.getInt();
    int beforeLength = rest.getInt();
    return new Change(
        new Key(Arrays.copyOfRange(key, 16, key.length)),
        new Timestamp(ByteBuffer.wrap(key).getLong()),
        writer,
        take(rest, valueLength),
        take(rest, beforeLength));
  }

  private static byte @Nullable [] take(ByteBuffer buffer, int length) {
    if (length < 0) {
      return null;
    }
    byte[] bytes = new byte[length];
    buffer.get(bytes);
    return bytes;
  }

  @Override
  public void close() {
    sorter.close();
  }
}
