package io.massifdb.expression.program;

import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.codec.DatumCodec;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.codec.KeyColumn;
import io.massifdb.expression.codec.StorageId;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.kvapi.Key;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Makes the keys of a unique index from the output of a scan: of the rows behind index entries.
///
/// @param outputTypes of the scan
/// @param places for each key column the column of the output that has its value
public record RowKeyProgram(
    List<SqlType> outputTypes,
    StorageId table,
    int indexId,
    List<KeyColumn> keyColumns,
    List<Integer> places) {
  public byte[] encode() {
    ByteWriter out = new ByteWriter(32);
    out.writeList(outputTypes, type -> DatumCodec.writeType(out, type));
    out.writeLong(table.value());
    out.writeVarint(indexId);
    out.writeVarint(keyColumns.size());
    for (int i = 0; i < keyColumns.size(); i++) {
      ScanProgram.writeKeyColumn(out, keyColumns.get(i));
      out.writeVarint(places.get(i));
    }
    return out.toBytes();
  }

  static RowKeyProgram decode(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    List<SqlType> types = in.readList(() -> DatumCodec.readType(in));
    StorageId table = new StorageId(in.readLong());
    int indexId = in.readCount();
    List<KeyColumn> keyColumns = new ArrayList<>();
    List<Integer> places = new ArrayList<>();
    for (int count = in.readCount(); count > 0; count--) {
      KeyColumn column = ScanProgram.readKeyColumn(in);
      int place = in.readCount();
      if (place >= types.size() || types.get(place).kind() != column.type().kind()) {
        throw ByteReader.corrupted();
      }
      keyColumns.add(column);
      places.add(place);
    }
    return new RowKeyProgram(types, table, indexId, keyColumns, places);
  }

  /// Skips rows with a NULL in a key column.
  List<Key> keys(byte[] output) {
    List<Key> keys = new ArrayList<>();
    List<@Nullable Object> values = new ArrayList<>(places.size());
    for (Batch batch : ScanOutput.batches(output, outputTypes)) {
      for (int row = 0; row < batch.size(); row++) {
        values.clear();
        for (int place : places) {
          values.add(batch.get(row, place));
        }
        if (!values.contains(null)) {
          keys.add(new Key(KeyCodec.encode(table, indexId, keyColumns, values)));
        }
      }
    }
    return keys;
  }
}
