package io.massifdb.expression.program;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.codec.KeyColumn;
import io.massifdb.expression.codec.SqlFailures;
import io.massifdb.expression.codec.StorageId;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.port.ScanEvaluator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A program that selects the index entries whose rows lie in given spans of their table. Every
/// page of an index brings the spans along, so they are searched where they lie in the encoding.
///
/// ```
/// kind (1), the scan program that reads an entry's primary key, storage id (8), index id,
/// the primary key's columns, varint count of bounds, the offset of each bound and of the end (4
/// each), the bounds
/// ```
///
/// The bounds are the start and the end of each span. Confined to one thread.
public final class EntriesOfRows implements ScanEvaluator.Selection {
  /// The first byte, which no other kind of scan program has.
  private static final int KIND = 5;

  private final byte[] encoded;
  private final EntryReader reader;
  private final Vector[] row;
  private final StorageId table;
  private final int indexId;
  private final List<KeyColumn> keyColumns;
  private final int bounds;
  private final int offsetsAt;
  private final int boundsAt;
  private final List<@Nullable Object> values = new ArrayList<>();

  EntriesOfRows(byte[] encoded) {
    this.encoded = encoded;
    ByteReader in = new ByteReader(encoded, 1, encoded.length);
    ScanProgram entries = ScanProgram.readFrom(in);
    reader = new EntryReader(entries);
    row = Batch.vectors(entries.columnTypes(), 1);
    table = new StorageId(in.readLong());
    indexId = in.readCount();
    keyColumns = in.readList(() -> ScanProgram.readKeyColumn(in));
    bounds = in.readCount();
    offsetsAt = in.skip((bounds + 1) * Integer.BYTES);
    boundsAt = in.position();
  }

  /// @param entries reads the columns of the primary key from an entry, in their order
  /// @param rows ascending spans of the primary index
  public static byte[] encode(
      ScanProgram entries,
      StorageId table,
      int indexId,
      List<KeyColumn> keyColumns,
      List<KeySpan> rows) {
    ByteWriter out = new ByteWriter(256);
    out.writeByte(KIND);
    entries.writeTo(out);
    out.writeLong(table.value());
    out.writeVarint(indexId);
    out.writeList(keyColumns, column -> ScanProgram.writeKeyColumn(out, column));
    List<Key> bounds = rows.stream().flatMap(it -> Stream.of(it.start(), it.end())).toList();
    out.writeVarint(bounds.size());
    int offset = 0;
    for (Key bound : bounds) {
      out.writeInt(offset);
      offset += bound.length();
    }
    out.writeInt(offset);
    bounds.forEach(bound -> out.writeBytes(bound.bytes()));
    return out.toBytes();
  }

  /// Returns what a span adds to the encoding.
  public static long bytesOf(KeySpan rows) {
    return 2L * Integer.BYTES + rows.start().length() + rows.end().length();
  }

  static boolean isEncodedIn(byte[] program) {
    return program.length > 0 && program[0] == KIND;
  }

  @Override
  public byte @Nullable [] of(byte[] key, byte[] value) {
    try {
      return isInSpan(rowKey(key, value)) ? value : null;
    } catch (SqlException exception) {
      throw SqlFailures.toProgramFailure(exception);
    }
  }

  private byte[] rowKey(byte[] key, byte[] value) {
    for (Vector vector : row) {
      vector.clear();
      vector.resize(1);
    }
    reader.read(key, value, row, 0);
    values.clear();
    for (Vector vector : row) {
      values.add(vector.get(0));
    }
    return KeyCodec.encode(table, indexId, keyColumns, values);
  }

  /// A key lies in a span if an odd number of bounds are at or below it.
  private boolean isInSpan(byte[] key) {
    int low = 0;
    int high = bounds;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (Arrays.compareUnsigned(encoded, bound(middle), bound(middle + 1), key, 0, key.length)
          <= 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low % 2 == 1;
  }

  private int bound(int index) {
    return boundsAt + ByteReader.intAt(encoded, offsetsAt + index * Integer.BYTES);
  }
}
