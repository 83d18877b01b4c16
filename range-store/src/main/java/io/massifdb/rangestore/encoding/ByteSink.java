package io.massifdb.rangestore.encoding;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import java.util.Arrays;

/// A growing byte buffer. Fixed-width integers are big-endian; lengths and counts are varints.
public final class ByteSink {
  private byte[] buffer;
  private int size;

  public ByteSink(int expectedBytes) {
    buffer = new byte[Math.max(16, expectedBytes)];
  }

  public ByteSink u8(int value) {
    ensure(1);
    buffer[size++] = (byte) value;
    return this;
  }

  public ByteSink i32(int value) {
    ensure(4);
    for (int shift = 24; shift >= 0; shift -= 8) {
      buffer[size++] = (byte) (value >>> shift);
    }
    return this;
  }

  public ByteSink i64(long value) {
    ensure(8);
    for (int shift = 56; shift >= 0; shift -= 8) {
      buffer[size++] = (byte) (value >>> shift);
    }
    return this;
  }

  public ByteSink varint(int value) {
    ensure(5);
    int rest = value;
    while ((rest & ~0x7F) != 0) {
      buffer[size++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    buffer[size++] = (byte) rest;
    return this;
  }

  /// Writes the length and the bytes.
  public ByteSink bytes(byte[] value) {
    return varint(value.length).raw(value);
  }

  /// Writes the bytes without a length.
  public ByteSink raw(byte[] value) {
    ensure(value.length);
    System.arraycopy(value, 0, buffer, size, value.length);
    size += value.length;
    return this;
  }

  /// Writes the length and the content of another sink.
  public ByteSink bytes(ByteSink value) {
    varint(value.size);
    ensure(value.size);
    System.arraycopy(value.buffer, 0, buffer, size, value.size);
    size += value.size;
    return this;
  }

  /// Empties the sink for reuse, which must not follow [#toBytes].
  public void clear() {
    size = 0;
  }

  public ByteSink key(Key key) {
    return bytes(key.bytes());
  }

  public ByteSink span(KeySpan span) {
    return key(span.start()).key(span.end());
  }

  public byte[] toBytes() {
    return size == buffer.length ? buffer : Arrays.copyOf(buffer, size);
  }

  private void ensure(int more) {
    if (size + more > buffer.length) {
      buffer = Arrays.copyOf(buffer, Math.max(buffer.length * 2, size + more));
    }
  }
}
