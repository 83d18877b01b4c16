package io.massifdb.expression.vector;

import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.type.SqlType;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Values of variable length in one buffer: text as UTF-8, bytea as is, uuid as 16 bytes.
public final class BytesVector extends Vector {
  private static final int EXPECTED_BYTES_MAX = 1 << 20;

  /// A join repeats one row's values for each of its partners. Consecutive copies of a value of
  /// this length share their bytes.
  private static final int SHARED_BYTES_MIN = 1 << 10;

  /// The last long value that was copied into a vector.
  ///
  /// @param contents that of the source. The source itself would be kept from the collector
  private record Copy(Object contents, int sourceStart, int start, int length) {}

  private byte[] data;
  private int used;
  private int[] starts;
  private int[] ends;

  /// Whether [#data] belongs to someone else, so that it must not be written to.
  private boolean borrowed;

  /// Stands for the bytes in [#data], which do not change until [#clear]. It is made on demand. If
  /// two threads that read the vector each make one, a value is only copied once more.
  private @Nullable Object contents;

  private @Nullable Copy lastCopy;

  public BytesVector(SqlType type, int capacity) {
    super(type, capacity);
    this.data = new byte[Math.max(16, capacity * 8)];
    this.starts = new int[capacity];
    this.ends = new int[capacity];
  }

  private BytesVector(SqlType type, byte[] buffer, int[] starts, int[] ends) {
    super(type, starts.length);
    this.data = buffer;
    this.starts = starts;
    this.ends = ends;
    this.borrowed = true;
  }

  /// A vector of values that stay where they are, in a buffer that nobody changes any more. It
  /// takes over `starts` and `ends`, and copies the buffer before it writes a value.
  public static BytesVector over(SqlType type, byte[] buffer, int[] starts, int[] ends) {
    BytesVector vector = new BytesVector(type, buffer, starts, ends);
    vector.resize(starts.length);
    vector.used = buffer.length;
    return vector;
  }

  /// The buffer that [#start] and [#end] point into; it moves when values are added.
  public byte[] data() {
    return data;
  }

  public int start(int row) {
    return starts[row];
  }

  public int end(int row) {
    return ends[row];
  }

  public int length(int row) {
    return ends[row] - starts[row];
  }

  /// End of the value without trailing blanks, which do not count in a char(n).
  public int unpaddedEnd(int row) {
    int end = ends[row];
    while (end > starts[row] && data[end - 1] == ' ') {
      end--;
    }
    return end;
  }

  public byte[] getBytes(int row) {
    Headroom.require(length(row));
    return Arrays.copyOfRange(data, starts[row], ends[row]);
  }

  public String getText(int row) {
    Headroom.require(length(row));
    return new String(data, starts[row], ends[row] - starts[row], StandardCharsets.UTF_8);
  }

  private void reserveBytes(int length) {
    if (data.length - used < length) {
      int capacity = Math.max(Math.addExact(used, length), data.length * 2);
      Headroom.require(capacity);
      data = Arrays.copyOf(data, capacity);
      borrowed = false;
    }
  }

  /// Hints that `length` more bytes will follow, so that the buffer grows only once. The hint is
  /// capped.
  public void expectBytes(long length) {
    reserveBytes(Math.clamp(length, 0, EXPECTED_BYTES_MAX));
  }

  public void setBytes(int row, byte[] source, int from, int to) {
    int length = to - from;
    reserveBytes(length);
    System.arraycopy(source, from, data, used, length);
    starts[row] = used;
    used += length;
    ends[row] = used;
  }

  public void setText(int row, String text) {
    Headroom.require(2L * text.length());
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    setBytes(row, bytes, 0, bytes.length);
  }

  /// Order of two values by their bytes, taken as unsigned: code point order for text.
  public int compare(int row, BytesVector other, int otherRow) {
    return Arrays.compareUnsigned(
        data, starts[row], ends[row], other.data, other.starts[otherRow], other.ends[otherRow]);
  }

  @Override
  void spreadValue() {
    Arrays.fill(starts, 1, size(), starts[0]);
    Arrays.fill(ends, 1, size(), ends[0]);
  }

  @Override
  void reserve(int rows) {
    if (rows > starts.length) {
      int capacity = Math.max(rows, starts.length * 2);
      starts = Arrays.copyOf(starts, capacity);
      ends = Arrays.copyOf(ends, capacity);
    }
  }

  @Override
  public void clear() {
    super.clear();
    if (borrowed) {
      data = new byte[0];
      borrowed = false;
    }
    used = 0;
    contents = null;
    lastCopy = null;
  }

  @Override
  Object value(int row) {
    if (type().kind().isBytes()) {
      return getBytes(row);
    }
    return switch (type().kind()) {
      case UUID -> {
        ByteBuffer buffer = ByteBuffer.wrap(data);
        yield new UUID(buffer.getLong(starts[row]), buffer.getLong(starts[row] + 8));
      }
      default -> getText(row);
    };
  }

  @Override
  public void setValue(int row, Object boxed) {
    switch (boxed) {
      case byte[] bytes -> setBytes(row, bytes, 0, bytes.length);
      case UUID uuid -> {
        ByteBuffer buffer = ByteBuffer.allocate(16);
        buffer.putLong(uuid.getMostSignificantBits()).putLong(uuid.getLeastSignificantBits());
        setBytes(row, buffer.array(), 0, 16);
      }
      default -> setText(row, (String) boxed);
    }
  }

  @Override
  void expect(Vector source, int @Nullable [] rows, int from, int to) {
    if (source instanceof BytesVector values) {
      long bytes = 0;
      for (int i = from; i < to; i++) {
        int row = rows == null ? i : rows[i];
        bytes += values.isNull(row) ? 0 : values.length(row);
      }
      expectBytes(bytes);
    }
  }

  @Override
  void copyValue(Vector source, int sourceRow, int row) {
    BytesVector from = (BytesVector) source;
    if (from.length(sourceRow) < SHARED_BYTES_MIN) {
      setBytes(row, from.data, from.starts[sourceRow], from.ends[sourceRow]);
    } else {
      copyLongValue(from, sourceRow, row);
    }
  }

  private void copyLongValue(BytesVector from, int sourceRow, int row) {
    Object source = from.contents;
    if (source == null) {
      source = new Object();
      from.contents = source;
    }
    int start = from.starts[sourceRow];
    int length = from.length(sourceRow);
    Copy last = lastCopy;
    if (last != null
        && last.contents.equals(source)
        && last.sourceStart == start
        && last.length == length) {
      starts[row] = last.start;
      ends[row] = last.start + length;
    } else {
      setBytes(row, from.data, start, start + length);
      lastCopy = new Copy(source, start, starts[row], length);
    }
  }

  /// Whether two rows that are not NULL share their bytes, as those of a constant do.
  public boolean isShared(int row, int other) {
    return starts[row] == starts[other] && ends[row] == ends[other];
  }

  @Override
  public long memoryBytes() {
    return (borrowed ? valueBytes() : data.length) + starts.length * 8L + nullBytes();
  }

  /// The other columns of a batch count their own parts of a borrowed buffer.
  private long valueBytes() {
    long bytes = 0;
    for (int row = 0; row < size(); row++) {
      bytes += length(row);
    }
    return bytes;
  }
}
