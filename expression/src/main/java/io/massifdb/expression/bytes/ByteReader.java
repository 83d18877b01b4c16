package io.massifdb.expression.bytes;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/// Reads what [ByteWriter] wrote; bytes that end too early are XX001.
public final class ByteReader {
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

  private byte[] buffer;
  private int position;
  private int end;

  public ByteReader(byte[] buffer) {
    this(buffer, 0, buffer.length);
  }

  public ByteReader(byte[] buffer, int position, int end) {
    this.buffer = buffer;
    this.position = position;
    this.end = end;
  }

  /// Points this reader at other bytes, which avoids allocating a reader per value.
  public void reset(byte[] newBuffer, int newPosition, int newEnd) {
    buffer = newBuffer;
    position = newPosition;
    end = newEnd;
  }

  public static SqlException corrupted() {
    return new SqlException(
        SqlState.DATA_CORRUPTED, "encoded value ends too early or is malformed");
  }

  private int advance(int count) {
    if (count < 0 || end - position < count) {
      throw corrupted();
    }
    int at = position;
    position += count;
    return at;
  }

  public int position() {
    return position;
  }

  public boolean atEnd() {
    return position >= end;
  }

  public int remaining() {
    return end - position;
  }

  public byte[] buffer() {
    return buffer;
  }

  public int skip(int count) {
    return advance(count);
  }

  public int readByte() {
    return buffer[advance(1)] & 0xff;
  }

  public int readShort() {
    int at = advance(2);
    return (short) ((buffer[at] << 8) | (buffer[at + 1] & 0xff));
  }

  public int readInt() {
    return (int) INT.get(buffer, advance(4));
  }

  public long readLong() {
    return (long) LONG.get(buffer, advance(8));
  }

  public static int intAt(byte[] bytes, int at) {
    return (int) INT.get(bytes, at);
  }

  public static long longAt(byte[] bytes, int at) {
    return (long) LONG.get(bytes, at);
  }

  public long readVarint() {
    long value = 0;
    for (int shift = 0; shift < 64; shift += 7) {
      int next = readByte();
      value |= (long) (next & 0x7f) << shift;
      if (next < 0x80) {
        return value;
      }
    }
    throw corrupted();
  }

  public int readCount() {
    long value = readVarint();
    if (value < 0 || value > Integer.MAX_VALUE) {
      throw corrupted();
    }
    return (int) value;
  }

  public long readSigned() {
    long value = readVarint();
    return (value >>> 1) ^ -(value & 1);
  }

  public byte[] readBytes(int count) {
    int at = advance(count);
    return Arrays.copyOfRange(buffer, at, at + count);
  }

  public String readString() {
    int length = readCount();
    int at = advance(length);
    return new String(buffer, at, length, StandardCharsets.UTF_8);
  }

  /// Reads what [ByteWriter#writeList] wrote.
  public <T> List<T> readList(Supplier<T> element) {
    List<T> list = new ArrayList<>();
    for (int count = readCount(); count > 0; count--) {
      list.add(element.get());
    }
    return list;
  }
}
