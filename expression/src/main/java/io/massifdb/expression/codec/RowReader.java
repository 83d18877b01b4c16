package io.massifdb.expression.codec;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.Interval;
import io.massifdb.expression.value.RowStamps;
import io.massifdb.expression.vector.BytesVector;
import io.massifdb.expression.vector.DoubleVector;
import io.massifdb.expression.vector.LongVector;
import io.massifdb.expression.vector.NumericVector;
import io.massifdb.expression.vector.ObjectVector;
import io.massifdb.expression.vector.Vector;
import io.massifdb.kvapi.port.PackedBytes;

/// Decodes chosen columns of stored rows straight into vectors, row by row or column by column.
/// Offsets are worked out once, so a row costs only the columns that are wanted. Used by one thread
/// at a time.
public final class RowReader {
  private final RowLayout layout;
  private final int[] wanted;

  /// For each wanted column: its offset in the fixed section, or its number among the columns of
  /// variable width.
  private final int[] places;

  private final int[] widths;

  /// Length of the fixed section, and number of variable columns, for a row with n columns.
  private final int[] fixedLength;

  private final int[] variableCount;

  // The layout of the row that was opened last.
  private int columns;
  private int nulls;
  private int fixed;
  private int ends;
  private int endWidth;
  private int bytes;
  private int limit;
  private boolean infiniteIntervals;

  /// Reused for each value.
  private final ByteReader body = new ByteReader(new byte[0]);

  /// A reader of these columns.
  ///
  /// @param wanted places in the layout, in the order of the vectors to fill
  public RowReader(RowLayout layout, int[] wanted) {
    this.layout = layout;
    this.wanted = wanted.clone();
    int count = layout.size();
    this.fixedLength = new int[count + 1];
    this.variableCount = new int[count + 1];
    for (int i = 0; i < count; i++) {
      int width = RowCodec.fixedWidth(layout.columns().get(i).type().kind());
      fixedLength[i + 1] = fixedLength[i] + width;
      variableCount[i + 1] = variableCount[i] + (width == 0 ? 1 : 0);
    }
    this.places = new int[wanted.length];
    this.widths = new int[wanted.length];
    for (int i = 0; i < wanted.length; i++) {
      int column = wanted[i];
      widths[i] = RowCodec.fixedWidth(layout.columns().get(column).type().kind());
      places[i] = widths[i] == 0 ? variableCount[column] : fixedLength[column];
    }
  }

  /// A reader of the same columns, for another thread.
  public RowReader(RowReader other) {
    this.layout = other.layout;
    this.wanted = other.wanted;
    this.places = other.places;
    this.widths = other.widths;
    this.fixedLength = other.fixedLength;
    this.variableCount = other.variableCount;
  }

  /// Appends one row to the vectors.
  public void read(byte[] row, Vector[] vectors) {
    int at = vectors.length == 0 ? 0 : vectors[0].size();
    for (Vector vector : vectors) {
      vector.resize(at + 1);
    }
    read(row, vectors, at);
  }

  /// Decodes a row into position `at` of each vector. The position must be below the vector's size
  /// and never have been NULL.
  public void read(byte[] row, Vector[] vectors, int at) {
    open(row);
    for (int i = 0; i < wanted.length; i++) {
      set(row, i, vectors[i], at);
    }
  }

  /// Decodes the wanted column `which` of the rows listed in `numbers`, each into the same position
  /// of the vector.
  public void readColumn(int which, byte[][] rows, int[] numbers, int count, Vector vector) {
    if (count > 1 && widths[which] == 0 && vector instanceof BytesVector values) {
      values.expectBytes(lengthOf(which, rows, numbers, count));
    }
    for (int i = 0; i < count; i++) {
      int at = numbers[i];
      open(rows[at]);
      set(rows[at], which, vector, at);
    }
  }

  /// As [#readColumn(int, byte[][], int[], int, Vector)], for rows that lie in one array.
  public void readColumn(int which, PackedBytes rows, int[] numbers, int count, Vector vector) {
    byte[] data = rows.data();
    if (count > 1 && widths[which] == 0 && vector instanceof BytesVector values) {
      long length = 0;
      for (int i = 0; i < count; i++) {
        open(data, rows.start(numbers[i]), rows.end(numbers[i]));
        length += lengthOf(which, data);
      }
      values.expectBytes(length);
    }
    for (int i = 0; i < count; i++) {
      int at = numbers[i];
      open(data, rows.start(at), rows.end(at));
      set(data, which, vector, at);
    }
  }

  /// The bytes that these rows store for a column of variable width.
  private long lengthOf(int which, byte[][] rows, int[] numbers, int count) {
    long length = 0;
    for (int i = 0; i < count; i++) {
      open(rows[numbers[i]]);
      length += lengthOf(which, rows[numbers[i]]);
    }
    return length;
  }

  /// The same for the row that was opened last.
  private int lengthOf(int which, byte[] row) {
    int place = places[which];
    return wanted[which] < columns ? end(row, ends, place, endWidth) - start(row, place) : 0;
  }

  private int start(byte[] row, int place) {
    return place == 0 ? 0 : end(row, ends, place - 1, endWidth);
  }

  private void open(byte[] row) {
    open(row, 0, row.length);
  }

  private void open(byte[] row, int from, int to) {
    int version = to - from < 2 ? -1 : row[from] & ~RowCodec.INFINITE_INTERVALS;
    if (version != RowCodec.SHORT_ENDS && version != RowCodec.LONG_ENDS) {
      throw ByteReader.corrupted();
    }
    infiniteIntervals = row[from] != version;
    columns = row[from + 1];
    nulls = from + 2;
    limit = to;
    if (columns < 0) { // a longer varint
      body.reset(row, from + 1, to);
      columns = body.readCount();
      nulls = body.position();
    }
    if (columns > layout.size()) {
      throw new SqlException(
          SqlState.INTERNAL_ERROR,
          "row has " + columns + " columns, the catalog in use knows only " + layout.size());
    }
    endWidth = version == RowCodec.SHORT_ENDS ? 2 : 4;
    fixed = nulls + ((columns + 7) >> 3);
    ends = fixed + fixedLength[columns];
    bytes = ends + variableCount[columns] * endWidth;
    if (bytes > to) {
      throw ByteReader.corrupted();
    }
  }

  private void set(byte[] row, int which, Vector vector, int at) {
    int column = wanted[which];
    if (column >= columns) {
      RowColumn absent = layout.columns().get(column);
      vector.set(
          at, absent.id() == RowStamps.COLUMN_ID ? (Object) openStamp(row) : absent.missing());
    } else if ((row[nulls + (column >> 3)] & (1 << (column & 7))) != 0) {
      vector.setNull(at);
    } else if (widths[which] != 0) {
      setFixed(row, fixed + places[which], widths[which], vector, at);
    } else {
      int place = places[which];
      int start = start(row, place);
      int end = end(row, ends, place, endWidth);
      if (end > limit - bytes) {
        throw ByteReader.corrupted();
      }
      setVariable(row, bytes + start, bytes + end, vector, at);
    }
  }

  /// Returns the row's stamp, as [RowStamps] describes it.
  public long stamp(byte[] row) {
    open(row);
    return openStamp(row);
  }

  /// The same for the row that was opened last.
  private long openStamp(byte[] row) {
    int end = bytes + start(row, variableCount[columns]);
    return RowStamps.read(row, end, limit);
  }

  private static int end(byte[] row, int ends, int index, int width) {
    int at = ends + index * width;
    return width == 2 ? ((row[at] & 0xff) << 8) | (row[at + 1] & 0xff) : ByteReader.intAt(row, at);
  }

  private void setFixed(byte[] row, int from, int width, Vector vector, int at) {
    switch (vector) {
      case LongVector longs -> longs.setLong(at, fixedLong(row, from, width, longs));
      case DoubleVector doubles ->
          doubles.setDouble(
              at,
              doubles.type().kind() == TypeKind.FLOAT4
                  ? Float.intBitsToFloat(ByteReader.intAt(row, from))
                  : Double.longBitsToDouble(ByteReader.longAt(row, from)));
      case BytesVector uuids -> uuids.setBytes(at, row, from, from + 16);
      case NumericVector _ -> throw new AssertionError("numeric has no fixed width");
      case ObjectVector intervals -> intervals.setValue(at, interval(row, from));
    }
  }

  private Interval interval(byte[] row, int from) {
    Interval parts =
        new Interval(
            ByteReader.intAt(row, from),
            ByteReader.intAt(row, from + 4),
            ByteReader.longAt(row, from + 8));
    return infiniteIntervals ? parts.withExtremesInfinite() : parts;
  }

  private static long fixedLong(byte[] row, int at, int width, LongVector target) {
    return switch (width) {
      case 1 -> row[at];
      case 2 -> (short) ((row[at] << 8) | (row[at + 1] & 0xff));
      case 4 -> {
        int value = ByteReader.intAt(row, at);
        TypeKind kind = target.type().kind();
        yield kind == TypeKind.INT4 || kind == TypeKind.DATE
            ? value
            : Integer.toUnsignedLong(value);
      }
      default -> ByteReader.longAt(row, at);
    };
  }

  private void setVariable(byte[] row, int start, int end, Vector vector, int at) {
    if (vector instanceof BytesVector bytes) {
      bytes.setBytes(at, row, start, end);
    } else {
      body.reset(row, start, end);
      if (vector instanceof NumericVector numbers) {
        DatumCodec.readNumeric(body, numbers, at);
        return;
      }
      vector.setValue(at, DatumCodec.readBody(body, vector.type()));
    }
  }
}
