package io.massifdb.sqlengine.statement.copy;

import static io.massifdb.sqlengine.statement.copy.CopyLines.malformed;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.codec.BinaryFormat;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads and writes the binary format of COPY. After a header, each row has a field count and then
/// each field preceded by its length (-1 for NULL). A count of -1 ends the data. An instance
/// accepts input in pieces of any size.
public final class BinaryCopy implements CopyReader {
  private static final byte[] SIGNATURE =
      "PGCOPY\n\377\r\n\0".getBytes(StandardCharsets.ISO_8859_1);
  private static final int HEADER_BYTES = SIGNATURE.length + 2 * Integer.BYTES;

  /// Far more than a row can hold: a wrong length must not take the node's memory.
  private static final int FIELD_BYTES_MAX = 64 << 20;

  /// The buffer of a longer field grows as its bytes arrive.
  private static final int TRUSTED_BYTES_MAX = 64 << 10;

  private enum Part {
    HEADER,
    EXTENSION,
    COUNT,
    LENGTH,
    FIELD,
    END
  }

  private final List<SqlType> types;
  private final CopyTarget target;
  private final TextEncoding encoding;

  private final Sink sink;
  private long line = 1;
  private List<@Nullable Object> row = new ArrayList<>();
  private Part part = Part.HEADER;
  private int wantedBytes = HEADER_BYTES;
  private ByteBuffer wanted = ByteBuffer.allocate(HEADER_BYTES);

  public BinaryCopy(CopyTarget target, TextEncoding encoding, Sink sink) {

    this.types = target.types().stream().map(SqlType::withoutModifiers).toList();
    this.target = target;
    this.encoding = encoding;
    this.sink = sink;
  }

  public static byte[] header() {
    return Arrays.copyOf(SIGNATURE, HEADER_BYTES);
  }

  public static byte[] trailer() {
    return new byte[] {-1, -1};
  }

  public static byte[] row(Batch batch, int row, List<SqlType> types, TextEncoding encoding) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.writeBytes(ByteBuffer.allocate(Short.BYTES).putShort((short) types.size()).array());
    for (int column = 0; column < types.size(); column++) {
      Object value = batch.get(row, column);
      byte[] field =
          value == null ? new byte[0] : BinaryFormat.encode(value, types.get(column), encoding);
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
      int taken = Math.min(wantedBytes - wanted.position(), bytes.length - at);
      if (taken > wanted.remaining()) {
        long capacity = Math.min(wantedBytes, 2L * (wanted.position() + taken));
        wanted = ByteBuffer.allocate((int) capacity).put(wanted.flip());
      }
      wanted.put(bytes, at, taken);
      at += taken;
      while (wanted.position() == wantedBytes) {
        takeWanted();
      }
    }
  }

  private void takeWanted() {
    boolean ofRow = part != Part.HEADER && part != Part.EXTENSION;
    try {
      take(wanted.flip());
    } catch (SqlException e) {
      throw located(e);
    }
    if (ofRow && part == Part.COUNT) {
      sink.row(row, line++, null);
      row = new ArrayList<>();
    }
  }

  private SqlException located(SqlException error) {
    return switch (part) {
      case HEADER, EXTENSION -> error;
      case COUNT, END -> locate(error, line, null, -1);
      case LENGTH, FIELD -> locate(error, line, null, row.size());
    };
  }

  @Override
  public SqlException locate(SqlException error, long line, @Nullable String text, int column) {
    return column < 0
        ? target.atLine(error, line, null)
        : target.atColumn(error, line, column, null);
  }

  /// As in PostgreSQL, the end marker may be missing.
  @Override
  public void finish() {
    if (part != Part.END && (part != Part.COUNT || wanted.position() > 0)) {
      throw located(malformed("unexpected EOF in COPY data"));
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
      case FIELD -> {
        SqlType type = types.get(row.size());
        Object value = BinaryFormat.decode(first(whole, whole.remaining()), type, encoding);
        takeField(value);
      }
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
      expectRestOfRow();
    } else {
      throw malformed("row field count is %d, expected %d".formatted(fields, types.size()));
    }
  }

  private void takeField(@Nullable Object value) {
    row.add(value);
    expectRestOfRow();
  }

  private void expectRestOfRow() {
    if (row.size() < types.size()) {
      expect(Part.LENGTH, Integer.BYTES);
    } else {
      expect(Part.COUNT, Short.BYTES);
    }
  }

  private void expect(Part next, int bytes) {
    if (bytes < 0 || bytes > FIELD_BYTES_MAX) {
      throw malformed("invalid field size");
    }
    part = next;
    wantedBytes = bytes;
    wanted = ByteBuffer.allocate(Math.min(bytes, TRUSTED_BYTES_MAX));
  }

  private static byte[] first(ByteBuffer buffer, int count) {
    byte[] bytes = new byte[count];
    buffer.get(0, bytes);
    return bytes;
  }
}
