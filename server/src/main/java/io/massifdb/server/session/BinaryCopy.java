package io.massifdb.server.session;

import io.massifdb.expression.Batch;
import io.massifdb.expression.BinaryFormat;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.SqlType;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The binary format of COPY: a header; for each row the number of its fields and each field behind
 * its length, -1 for NULL; and -1 for the end. An instance reads it in whatever pieces it comes.
 */
final class BinaryCopy implements CopyReader {
  private static final byte[] SIGNATURE =
      "PGCOPY\n\377\r\n\0".getBytes(StandardCharsets.ISO_8859_1);
  private static final int HEADER_BYTES = SIGNATURE.length + 2 * Integer.BYTES;

  /** Far more than a row can hold: a wrong length must not take the node's memory. */
  private static final int FIELD_BYTES_MAX = 64 << 20;

  private enum Part {
    HEADER,
    EXTENSION,
    COUNT,
    LENGTH,
    FIELD,
    END
  }

  private final List<SqlType> types;
  private final Consumer<List<@Nullable Object>> sink;
  private List<@Nullable Object> row = new ArrayList<>();
  private Part part = Part.HEADER;
  private ByteBuffer wanted = ByteBuffer.allocate(HEADER_BYTES);

  BinaryCopy(List<SqlType> types, Consumer<List<@Nullable Object>> sink) {
    this.types = types;
    this.sink = sink;
  }

  static byte[] header() {
    return Arrays.copyOf(SIGNATURE, HEADER_BYTES);
  }

  static byte[] trailer() {
    return new byte[] {-1, -1};
  }

  static byte[] row(Batch batch, int row, List<SqlType> types) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.writeBytes(ByteBuffer.allocate(Short.BYTES).putShort((short) types.size()).array());
    for (int column = 0; column < types.size(); column++) {
      Object value = batch.get(row, column);
      byte[] field = value == null ? new byte[0] : BinaryFormat.encode(value, types.get(column));
      bytes.writeBytes(
          ByteBuffer.allocate(Integer.BYTES).putInt(value == null ? -1 : field.length).array());
      bytes.writeBytes(field);
    }
    return bytes.toByteArray();
  }

  @Override
  public void feed(byte[] bytes) {
    int at = 0;
    while (at < bytes.length) {
      int taken = Math.min(wanted.remaining(), bytes.length - at);
      wanted.put(bytes, at, taken);
      at += taken;
      while (!wanted.hasRemaining()) {
        take(wanted.flip());
      }
    }
  }

  /** As in PostgreSQL the mark of the end may be missing. */
  @Override
  public void finish() {
    if (part != Part.END && (part != Part.COUNT || wanted.position() > 0)) {
      throw malformed("unexpected EOF in COPY data");
    }
  }

  private void take(ByteBuffer whole) {
    switch (part) {
      case HEADER -> takeHeader(whole);
      case EXTENSION -> expect(Part.COUNT, Short.BYTES);
      case COUNT -> takeCount(whole.getShort());
      case LENGTH -> {
        int length = whole.getInt();
        if (length == -1) {
          takeField(null);
        } else {
          expect(Part.FIELD, length);
        }
      }
      case FIELD ->
          takeField(BinaryFormat.decode(first(whole, whole.remaining()), types.get(row.size())));
      case END -> throw malformed("received copy data after EOF marker");
    }
  }

  private void takeHeader(ByteBuffer header) {
    if (!Arrays.equals(first(header, SIGNATURE.length), SIGNATURE)) {
      throw malformed("COPY file signature not recognized");
    }
    if (header.getShort(SIGNATURE.length) != 0) {
      throw malformed("unrecognized critical flags in COPY file header");
    }
    expect(Part.EXTENSION, header.getInt(SIGNATURE.length + Integer.BYTES));
  }

  private void takeCount(int fields) {
    if (fields == -1) {
      expect(Part.END, 1);
    } else if (fields == types.size()) {
      expect(Part.LENGTH, Integer.BYTES);
    } else {
      throw malformed("row field count is %d, expected %d".formatted(fields, types.size()));
    }
  }

  private void takeField(@Nullable Object value) {
    row.add(value);
    if (row.size() < types.size()) {
      expect(Part.LENGTH, Integer.BYTES);
      return;
    }
    sink.accept(row);
    row = new ArrayList<>();
    expect(Part.COUNT, Short.BYTES);
  }

  private void expect(Part next, int bytes) {
    if (bytes < 0 || bytes > FIELD_BYTES_MAX) {
      throw malformed("invalid field size");
    }
    part = next;
    wanted = ByteBuffer.allocate(bytes);
  }

  private static byte[] first(ByteBuffer buffer, int count) {
    byte[] bytes = new byte[count];
    buffer.get(0, bytes);
    return bytes;
  }

  private static SqlException malformed(String message) {
    return new SqlException(SqlState.BAD_COPY_FILE_FORMAT, message);
  }
}
