package io.massifdb.backup.archive;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.archive.Destination;
import io.massifdb.kvapi.seam.RandomSource;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Builds one data file in memory, compressed. Confined to one thread at a time.
///
/// ```
/// entry: bytes shared with the previous key, length of the rest, the rest,
///        difference to the previous timestamp (zigzag), length of the value + 1 or 0, value
/// ```
public final class DataFileWriter {
  private static final long FULL_BYTES = 16 << 20;

  private final String name;
  private final BlockOutput output;
  private Key first = Key.MIN;
  private Key last = Key.MIN;
  private long lastTimestamp;
  private long entries;
  private long plainBytes;
  private byte @Nullable [] finished;

  public DataFileWriter(String name, Seal seal, RandomSource random) {
    this.name = name;
    this.output = new BlockOutput(name, Envelope.Content.ENTRIES, seal, random);
  }

  /// Keys must not descend. The versions of one key keep the order in which they are added.
  ///
  /// @param value null for a deletion
  public void add(Key key, Timestamp timestamp, byte @Nullable [] value) {
    if (finished != null) {
      throw new IllegalStateException(name + " is finished");
    }
    if (key.compareTo(last) < 0) {
      throw new IllegalArgumentException("keys out of order in " + name);
    }
    int valueBytes = value == null ? 0 : value.length;
    if (Math.max(key.length(), valueBytes) > DataEntry.PART_BYTES_MAX) {
      throw new IllegalArgumentException("an entry is too large for " + name);
    }
    int mismatch = Arrays.mismatch(last.bytes(), key.bytes());
    int shared = mismatch < 0 ? key.length() : mismatch;
    output.writeNumber(shared);
    output.writeNumber(key.length() - shared);
    output.write(key.bytes(), shared, key.length() - shared);
    long difference = timestamp.value() - lastTimestamp;
    output.writeNumber((difference << 1) ^ (difference >> 63));
    output.writeNumber(value == null ? 0 : valueBytes + 1L);
    if (value != null) {
      output.write(value, 0, valueBytes);
    }
    first = entries++ == 0 ? key : first;
    last = key;
    lastTimestamp = timestamp.value();
    plainBytes += key.length() + valueBytes;
  }

  public boolean isEmpty() {
    return entries == 0;
  }

  /// Whether to begin another file. Some more entries still fit, such as the rest of a key's.
  public boolean isFull() {
    return plainBytes >= FULL_BYTES;
  }

  public long plainBytes() {
    return plainBytes;
  }

  /// Stores the file, which must not be empty. After a failure of the storage, call it again.
  public DataFile finish(Destination destination) {
    if (isEmpty()) {
      throw new IllegalStateException(name + " has no entries");
    }
    if (finished == null) {
      finished = output.finish();
    }
    destination.put(name, finished);
    return new DataFile(
        name, finished.length, Envelope.statedChecksum(finished), entries, plainBytes, first, last);
  }
}
