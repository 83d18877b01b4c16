package io.massifdb.planner.statistics;

import io.massifdb.planner.statistics.ColumnStatistics.CommonValue;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Encodes a table's statistics. The layout, with sizes in bytes:
///
/// - header: version (1), rows (8, IEEE), number of columns (4)
/// - each column: id (4), null fraction (8), distinct (8), correlation (8; since version 2), its
///   common values, its bounds
/// - common values: count (4), then for each: fraction (8), length (2), key
/// - bounds: count (4), then for each: length (2), key
public final class StatisticsCodec {
  private static final byte VERSION = 2;

  private StatisticsCodec() {}

  public static byte[] encode(TableStatistics statistics) {
    ByteBuffer out = ByteBuffer.allocate(size(statistics));
    out.put(VERSION).putDouble(statistics.rows()).putInt(statistics.columns().size());
    statistics
        .columns()
        .forEach((id, column) -> {
          out.putInt(id)
              .putDouble(column.nullFraction())
              .putDouble(column.distinct())
              .putDouble(column.correlation());
          out.putInt(column.common().size());
          for (CommonValue value : column.common()) {
            out.putDouble(value.fraction());
            put(out, value.key());
          }
          out.putInt(column.bounds().size());
          column.bounds().forEach(bound -> put(out, bound));
        });
    return out.array();
  }

  private static int size(TableStatistics statistics) {
    int size = 13;
    for (ColumnStatistics column : statistics.columns().values()) {
      size += 36;
      for (CommonValue value : column.common()) {
        size += 10 + value.key().length;
      }
      for (byte[] bound : column.bounds()) {
        size += 2 + bound.length;
      }
    }
    return size;
  }

  private static void put(ByteBuffer out, byte[] key) {
    out.putShort((short) key.length).put(key);
  }

  /// Statistics of an unknown version count as none.
  public static TableStatistics decode(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    byte version = in.get();
    if (version < 1 || version > VERSION) {
      return TableStatistics.UNKNOWN;
    }
    double rows = in.getDouble();
    Map<Integer, ColumnStatistics> columns = new TreeMap<>();
    for (int count = in.getInt(); count > 0; count--) {
      int id = in.getInt();
      double nullFraction = in.getDouble();
      double distinct = in.getDouble();
      double correlation = version == 1 ? 0 : in.getDouble();
      List<CommonValue> common = new ArrayList<>();
      for (int values = in.getInt(); values > 0; values--) {
        double fraction = in.getDouble();
        common.add(new CommonValue(key(in), fraction));
      }
      List<byte[]> bounds = new ArrayList<>();
      for (int values = in.getInt(); values > 0; values--) {
        bounds.add(key(in));
      }
      columns.put(id, new ColumnStatistics(nullFraction, distinct, correlation, common, bounds));
    }
    return new TableStatistics(rows, columns);
  }

  private static byte[] key(ByteBuffer in) {
    byte[] key = new byte[in.getShort()];
    in.get(key);
    return key;
  }
}
