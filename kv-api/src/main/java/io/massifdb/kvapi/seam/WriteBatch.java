package io.massifdb.kvapi.seam;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// An ordered list of puts and deletes over the families. Its encoding is RocksDB's own write batch
/// format (8 bytes sequence, 4 bytes little-endian count, then records with column family ids 1 +
/// ordinal), so that followers hand a replicated batch to the engine without decoding it.
public final class WriteBatch {
  private static final int HEADER_BYTES = 12;
  private static final int FIRST_BYTES = 256;
  private static final int DELETE = 0x4;
  private static final int PUT = 0x5;
  private static final int DELETE_RANGE = 0xE;

  private byte[] buffer;
  private int size;
  private int count;

  public WriteBatch() {
    buffer = new byte[HEADER_BYTES]; // a read's batch stays empty
    size = HEADER_BYTES;
  }

  private WriteBatch(byte[] encoded) {
    if (encoded.length < HEADER_BYTES) {
      throw new IllegalArgumentException("write batch of " + encoded.length + " bytes");
    }
    buffer = encoded;
    size = encoded.length;
    count =
        (encoded[8] & 0xFF)
            | (encoded[9] & 0xFF) << 8
            | (encoded[10] & 0xFF) << 16
            | (encoded[11] & 0xFF) << 24;
  }

  /// Takes ownership of the result of [#encode].
  public static WriteBatch decode(byte[] encoded) {
    return new WriteBatch(encoded);
  }

  public void put(Family family, byte[] key, byte[] value) {
    record(PUT, family);
    append(key);
    append(value);
  }

  public void delete(Family family, byte[] key) {
    record(DELETE, family);
    append(key);
  }

  /// Deletes [from, to). Use it only for many entries, because range tombstones slow readers down.
  public void deleteRange(Family family, byte[] from, byte[] to) {
    record(DELETE_RANGE, family);
    append(from);
    append(to);
  }

  public void append(WriteBatch other) {
    int length = other.size - HEADER_BYTES;
    ensure(length);
    System.arraycopy(other.buffer, HEADER_BYTES, buffer, size, length);
    size += length;
    count += other.count;
  }

  /// Returns an equivalent batch with only the last operation on each intent or unversioned key.
  /// All versions are kept, since each has its own key.
  public WriteBatch withoutOverwritten() {
    int[] starts = new int[count + 1];
    BitSet overwritten = new BitSet();
    Map<ByteBuffer, Integer> last = HashMap.newHashMap(count);
    int[] position = {HEADER_BYTES};
    for (int i = 0; i < count; i++) {
      starts[i] = position[0];
      int tag = buffer[position[0]++] & 0xFF;
      int family = readVarint(position);
      skipBytes(position);
      if (tag != DELETE_RANGE && (family == Family.INTENT.id() || family == Family.META.id())) {
        ByteBuffer familyAndKey =
            ByteBuffer.wrap(buffer, starts[i] + 1, position[0] - starts[i] - 1);
        Integer earlier = last.put(familyAndKey, i);
        if (earlier != null) {
          overwritten.set(earlier);
        }
      }
      if (tag != DELETE) {
        skipBytes(position);
      }
    }
    starts[count] = size;
    WriteBatch kept = new WriteBatch();
    kept.ensure(size);
    for (int i = overwritten.nextClearBit(0); i < count; i = overwritten.nextClearBit(i + 1)) {
      int length = starts[i + 1] - starts[i];
      System.arraycopy(buffer, starts[i], kept.buffer, kept.size, length);
      kept.size += length;
      kept.count++;
    }
    return kept;
  }

  public boolean isEmpty() {
    return count == 0;
  }

  public int count() {
    return count;
  }

  public int sizeBytes() {
    return size;
  }

  public byte[] encode() {
    byte[] encoded = Arrays.copyOf(buffer, size);
    for (int i = 0; i < 4; i++) {
      encoded[8 + i] = (byte) (count >>> (8 * i));
    }
    return encoded;
  }

  public void forEach(Visitor visitor) {
    forEach(null, visitor);
  }

  /// Visits the operations on one family, or on all if it is null.
  public void forEach(@Nullable Family only, Visitor visitor) {
    int[] position = {HEADER_BYTES};
    while (position[0] < size) {
      int tag = buffer[position[0]++] & 0xFF;
      Family family = Family.ofId(readVarint(position));
      if (only != null && family != only) {
        skipOperands(tag, position);
        continue;
      }
      byte[] key = readBytes(position);
      switch (tag) {
        case PUT -> visitor.put(family, key, readBytes(position));
        case DELETE -> visitor.delete(family, key);
        case DELETE_RANGE -> visitor.deleteRange(family, key, readBytes(position));
        default -> throw new IllegalArgumentException("write batch tag " + tag);
      }
    }
  }

  /// Calls the visitor for what each operation on a family touches, without the values.
  public void forEachSpan(Family family, SpanVisitor visitor) {
    int[] position = {HEADER_BYTES};
    while (position[0] < size) {
      int tag = buffer[position[0]++] & 0xFF;
      if (readVarint(position) != family.id()) {
        skipOperands(tag, position);
        continue;
      }
      byte[] key = readBytes(position);
      switch (tag) {
        case PUT -> {
          skipBytes(position);
          visitor.touched(key, null);
        }
        case DELETE -> visitor.touched(key, null);
        case DELETE_RANGE -> visitor.touched(key, readBytes(position));
        default -> throw new IllegalArgumentException("write batch tag " + tag);
      }
    }
  }

  public void forEachRangeDeletion(RangeVisitor visitor) {
    int[] position = {HEADER_BYTES};
    while (position[0] < size) {
      int tag = buffer[position[0]++] & 0xFF;
      int family = readVarint(position);
      if (tag == DELETE_RANGE) {
        visitor.deleted(Family.ofId(family), readBytes(position), readBytes(position));
      } else {
        skipOperands(tag, position);
      }
    }
  }

  private void skipOperands(int tag, int[] position) {
    skipBytes(position);
    if (tag != DELETE) {
      skipBytes(position);
    }
  }

  /// Whether an operation concerns a key of the family in [lower, upper).
  public boolean touches(Family family, byte[] lower, byte[] upper) {
    boolean[] found = {false};
    forEachSpan(
        family,
        (key, end) ->
            found[0] |=
                Arrays.compareUnsigned(key, upper) < 0
                    && (end == null
                        ? Arrays.compareUnsigned(key, lower) >= 0
                        : Arrays.compareUnsigned(end, lower) > 0));
    return found[0];
  }

  /// Calls the visitor for each operation, without copying the keys or values of single entries.
  public void forEachEntry(EntryVisitor visitor) {
    int[] position = {HEADER_BYTES};
    while (position[0] < size) {
      int tag = buffer[position[0]++] & 0xFF;
      Family family = Family.ofId(readVarint(position));
      ByteBuffer key = viewBytes(position);
      switch (tag) {
        case PUT -> visitor.entry(family, key, viewBytes(position));
        case DELETE -> visitor.entry(family, key, null);
        case DELETE_RANGE -> {
          byte[] from = Arrays.copyOfRange(buffer, key.position(), key.limit());
          visitor.deletedRange(family, from, readBytes(position));
        }
        default -> throw new IllegalArgumentException("write batch tag " + tag);
      }
    }
  }

  /// Copies a view that an [EntryVisitor] has received.
  public static byte[] bytesOf(ByteBuffer view) {
    byte[] bytes = new byte[view.remaining()];
    view.get(view.position(), bytes);
    return bytes;
  }

  /// Receives views into the batch, which it must not change.
  public interface EntryVisitor {
    /// @param value null for a delete
    void entry(Family family, ByteBuffer key, @Nullable ByteBuffer value);

    default void deletedRange(Family family, byte[] from, byte[] to) {}
  }

  public interface RangeVisitor {
    void deleted(Family family, byte[] from, byte[] to);
  }

  public interface SpanVisitor {
    /// @param end null for the single `key`; otherwise the operation covers [key, end)
    void touched(byte[] key, byte @Nullable [] end);
  }

  public interface Visitor {
    void put(Family family, byte[] key, byte[] value);

    void delete(Family family, byte[] key);

    void deleteRange(Family family, byte[] from, byte[] to);
  }

  private void record(int tag, Family family) {
    ensure(2);
    buffer[size++] = (byte) tag;
    buffer[size++] = (byte) family.id();
    count++;
  }

  private void append(byte[] bytes) {
    ensure(5 + bytes.length);
    int length = bytes.length;
    while (length >= 0x80) {
      buffer[size++] = (byte) (length | 0x80);
      length >>>= 7;
    }
    buffer[size++] = (byte) length;
    System.arraycopy(bytes, 0, buffer, size, bytes.length);
    size += bytes.length;
  }

  private void ensure(int more) {
    if (size + more > buffer.length) {
      buffer =
          Arrays.copyOf(buffer, Math.max(Math.max(FIRST_BYTES, buffer.length * 2), size + more));
    }
  }

  private int readVarint(int[] position) {
    int value = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = buffer[position[0]++];
      value |= (next & 0x7F) << shift;
      if (next >= 0) {
        return value;
      }
    }
  }

  private void skipBytes(int[] position) {
    int length = readVarint(position);
    position[0] += length;
  }

  private ByteBuffer viewBytes(int[] position) {
    int length = readVarint(position);
    position[0] += length;
    return ByteBuffer.wrap(buffer, position[0] - length, length);
  }

  private byte[] readBytes(int[] position) {
    int length = readVarint(position);
    byte[] bytes = Arrays.copyOfRange(buffer, position[0], position[0] + length);
    position[0] += length;
    return bytes;
  }
}
