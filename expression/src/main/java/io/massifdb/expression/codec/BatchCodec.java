package io.massifdb.expression.codec;

import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.BytesVector;
import io.massifdb.expression.vector.DoubleVector;
import io.massifdb.expression.vector.LongVector;
import io.massifdb.expression.vector.NumericVector;
import io.massifdb.expression.vector.ObjectVector;
import io.massifdb.expression.vector.Vector;
import java.util.List;

/// The bytes of a batch: result of a scan program, frame of a flow, block of a spill file.
///
/// ```
/// version(1) rows(varint) columns(varint) then for each column:
///   has nulls(1) [null bitmap, one bit per row, lowest first]
///   long vectors:   width 1, 4 or 8 (1), then the values, big-endian two's complement
///   double vectors: 8 bytes for each row
///   bytes vectors:  length(varint) of each row, then all bytes
///   numeric and object vectors: the values of the rows that are not NULL
/// ```
///
/// The value of a NULL row is zero or empty. A decoded batch points into its bytes, which must not
/// change afterwards.
public final class BatchCodec {
  private static final int VERSION = 1;
  private static final int NO_NULLS = -1;

  private BatchCodec() {}

  /// Encodes the selected rows.
  public static byte[] encode(Batch batch) {
    ByteWriter out = new ByteWriter(estimate(batch));
    write(out, batch);
    return out.toBytes();
  }

  /// Appends a four-byte length and the selected rows.
  public static void writeFrame(ByteWriter out, Batch batch) {
    out.need(estimate(batch));
    int start = out.size();
    out.writeInt(0);
    write(out, batch);
    out.setInt(start, out.size() - start - Integer.BYTES);
  }

  /// Estimates the encoded size, so that the buffer rarely has to grow.
  private static int estimate(Batch batch) {
    long bytes = 64 + (long) batch.size() * batch.columnCount() * 8;
    for (Vector column : batch.columns()) {
      if (column instanceof BytesVector vector) {
        for (int i = 0; i < batch.size(); i++) {
          int row = batch.row(i);
          bytes += vector.isNull(row) ? 0 : vector.length(row);
        }
      }
    }
    return Math.toIntExact(bytes);
  }

  private static void write(ByteWriter out, Batch batch) {
    out.writeByte(VERSION);
    out.writeVarint(batch.size());
    out.writeVarint(batch.columnCount());
    for (Vector column : batch.columns()) {
      writeNulls(out, batch, column);
      switch (column) {
        case LongVector vector -> writeLongs(out, batch, vector);
        case DoubleVector vector -> writeDoubles(out, batch, vector);
        case BytesVector vector -> writeBytes(out, batch, vector);
        case NumericVector vector -> writeNumerics(out, batch, vector);
        case ObjectVector vector -> writeObjects(out, batch, vector);
      }
    }
  }

  /// Decodes one batch; the types are those of the encoded columns.
  public static Batch decode(byte[] bytes, List<SqlType> types) {
    return read(new ByteReader(bytes), types);
  }

  /// Decodes what [#writeFrame] added.
  public static Batch readFrame(ByteReader in, List<SqlType> types) {
    int length = in.readInt();
    int start = in.skip(length);
    return read(new ByteReader(in.buffer(), start, start + length), types);
  }

  private static Batch read(ByteReader in, List<SqlType> types) {
    if (in.readByte() != VERSION) {
      throw ByteReader.corrupted();
    }
    int rows = in.readCount();
    if (in.readCount() != types.size()) {
      throw ByteReader.corrupted();
    }
    // Each row takes at least one bit. Checking that stops a corrupt count from causing a huge
    // allocation.
    if (!types.isEmpty() && rows / Byte.SIZE > in.remaining()) {
      throw ByteReader.corrupted();
    }
    Vector[] columns = new Vector[types.size()];
    for (int c = 0; c < columns.length; c++) {
      columns[c] = readColumn(in, types.get(c), rows);
    }
    return new Batch(rows, columns);
  }

  private static Vector readColumn(ByteReader in, SqlType type, int rows) {
    int nulls = in.readByte() == 0 ? NO_NULLS : in.skip((rows + 7) >> 3);
    Vector column =
        type.kind().representation() == TypeKind.Representation.BYTES
            ? readBytes(in, type, rows)
            : Vector.create(type, rows);
    column.resize(rows);
    if (nulls != NO_NULLS) {
      setNulls(in.buffer(), nulls, column);
    }
    switch (column) {
      case LongVector vector -> readLongs(in, vector);
      case DoubleVector vector -> readDoubles(in, vector);
      case BytesVector _ -> {}
      case NumericVector vector -> readNumerics(in, vector);
      case ObjectVector vector -> readObjects(in, vector);
    }
    return column;
  }

  private static void writeNulls(ByteWriter out, Batch batch, Vector column) {
    out.writeByte(column.hasNulls() ? 1 : 0);
    if (column.hasNulls()) {
      int start = out.size();
      out.skip((batch.size() + 7) >> 3);
      byte[] bits = out.buffer();
      for (int i = 0; i < batch.size(); i++) {
        if (column.isNull(batch.row(i))) {
          bits[start + (i >> 3)] |= (byte) (1 << (i & 7));
        }
      }
    }
  }

  private static void setNulls(byte[] bits, int start, Vector column) {
    for (int row = 0; row < column.size(); row++) {
      if ((bits[start + (row >> 3)] & (1 << (row & 7))) != 0) {
        column.setNull(row);
      }
    }
  }

  private static void writeLongs(ByteWriter out, Batch batch, LongVector vector) {
    int width = vector.type().kind() == TypeKind.BOOLEAN ? 1 : 4;
    for (int i = 0; i < batch.size() && width == 4; i++) {
      int row = batch.row(i);
      long value = vector.isNull(row) ? 0 : vector.getLong(row);
      width = value == (int) value ? 4 : 8;
    }
    out.writeByte(width);
    for (int i = 0; i < batch.size(); i++) {
      int row = batch.row(i);
      long value = vector.isNull(row) ? 0 : vector.getLong(row);
      switch (width) {
        case 1 -> out.writeByte((int) value);
        case 4 -> out.writeInt((int) value);
        default -> out.writeLong(value);
      }
    }
  }

  private static void readLongs(ByteReader in, LongVector vector) {
    int width = in.readByte();
    for (int row = 0; row < vector.size(); row++) {
      vector.setLong(
          row,
          switch (width) {
            case 1 -> in.readByte();
            case 4 -> in.readInt();
            case 8 -> in.readLong();
            default -> throw ByteReader.corrupted();
          });
    }
  }

  private static void writeDoubles(ByteWriter out, Batch batch, DoubleVector vector) {
    for (int i = 0; i < batch.size(); i++) {
      int row = batch.row(i);
      double value = vector.isNull(row) ? 0 : vector.getDouble(row);
      out.writeLong(Double.doubleToRawLongBits(value));
    }
  }

  private static void readDoubles(ByteReader in, DoubleVector vector) {
    for (int row = 0; row < vector.size(); row++) {
      vector.setDouble(row, Double.longBitsToDouble(in.readLong()));
    }
  }

  private static void writeBytes(ByteWriter out, Batch batch, BytesVector vector) {
    for (int i = 0; i < batch.size(); i++) {
      int row = batch.row(i);
      out.writeVarint(vector.isNull(row) ? 0 : vector.length(row));
    }
    for (int i = 0; i < batch.size(); i++) {
      int row = batch.row(i);
      if (!vector.isNull(row)) {
        out.writeBytes(vector.data(), vector.start(row), vector.end(row));
      }
    }
  }

  private static BytesVector readBytes(ByteReader in, SqlType type, int rows) {
    int[] ends = new int[rows];
    for (int row = 0; row < rows; row++) {
      ends[row] = in.readCount();
    }
    int[] starts = new int[rows];
    for (int row = 0; row < rows; row++) {
      starts[row] = in.skip(ends[row]);
      ends[row] += starts[row];
    }
    return BytesVector.over(type, in.buffer(), starts, ends);
  }

  private static void writeNumerics(ByteWriter out, Batch batch, NumericVector vector) {
    for (int i = 0; i < batch.size(); i++) {
      int row = batch.row(i);
      if (!vector.isNull(row)) {
        DatumCodec.writeNumeric(out, vector, row);
      }
    }
  }

  private static void readNumerics(ByteReader in, NumericVector vector) {
    for (int row = 0; row < vector.size(); row++) {
      if (!vector.isNull(row)) {
        DatumCodec.readNumeric(in, vector, row);
      }
    }
  }

  private static void writeObjects(ByteWriter out, Batch batch, ObjectVector vector) {
    for (int i = 0; i < batch.size(); i++) {
      Object value = vector.get(batch.row(i));
      if (value != null) {
        DatumCodec.write(out, value, vector.type());
      }
    }
  }

  private static void readObjects(ByteReader in, ObjectVector vector) {
    for (int row = 0; row < vector.size(); row++) {
      if (!vector.isNull(row)) {
        vector.set(row, DatumCodec.read(in, vector.type()));
      }
    }
  }
}
