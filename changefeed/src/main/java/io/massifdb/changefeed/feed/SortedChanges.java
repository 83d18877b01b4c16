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

/**
 * Orders changes by timestamp and key, on disk if they are many. A transaction's journals come
 * before its rows, in the order in which it wrote them. All are added before the first is read.
 * Confined to one thread.
 *
 * <pre>
 * key:   timestamp (8), position in the journals (8), key
 * value: writer (8), length of the value (4; -1: none), of the value before (4), both values
 * </pre>
 */
final class SortedChanges implements AutoCloseable {
  private static final int SAMPLES = 256;

  /** Beyond the sorter's share, for the entry that fills it. */
  private static final long ENTRY_BYTES_MAX = 1L << 30;

  private final EntrySorter sorter;
  private final long bytesPerSample;

  /** The timestamp of one change in every {@code bytesPerSample}. */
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

  /**
   * Where the window should end: at {@code end}, or at the median of the changes if they have
   * become too many. One transaction is never cut, however large it is.
   */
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

  /** The first change that has not been removed; null at the end. */
  @Nullable Change peek() {
    if (sorted == null) {
      sorted = sorter.cursor();
      remove();
    }
    return first;
  }

  /** Spans that overlap across a change of the scope bring that commit's rows twice. */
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
