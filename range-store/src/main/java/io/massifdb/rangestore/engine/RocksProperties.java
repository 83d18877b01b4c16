package io.massifdb.rangestore.engine;

import io.massifdb.kvapi.seam.EngineStatistics;
import java.util.Map;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/// Reads the counters that RocksDB always keeps. Its optional statistics stay off, since they would
/// slow every read.
final class RocksProperties {
  private static final double GIB = 1 << 30;

  private RocksProperties() {}

  static EngineStatistics read(RocksDB database, ColumnFamilyHandle[] families)
      throws RocksDBException {
    long levelZero = 0;
    double readGib = 0;
    double writtenGib = 0;
    for (ColumnFamilyHandle family : families) {
      levelZero =
          Math.max(
              levelZero,
              Long.parseLong(database.getProperty(family, "rocksdb.num-files-at-level0")));
      Map<String, String> compactions = database.getMapProperty(family, "rocksdb.cfstats");
      readGib += number(compactions, "compaction.Sum.ReadGB");
      writtenGib += number(compactions, "compaction.Sum.WriteGB");
    }
    Map<String, String> writes = database.getMapProperty("rocksdb.dbstats");
    // The families share one cache.
    ColumnFamilyHandle any = families[families.length - 1];
    return new EngineStatistics(
        database.getAggregatedLongProperty("rocksdb.total-sst-files-size"),
        database.getAggregatedLongProperty("rocksdb.size-all-mem-tables"),
        database.getLongProperty(any, "rocksdb.block-cache-usage"),
        database.getLongProperty(any, "rocksdb.block-cache-capacity"),
        levelZero,
        database.getAggregatedLongProperty("rocksdb.estimate-pending-compaction-bytes"),
        database.getLongProperty("rocksdb.num-running-compactions"),
        database.getLongProperty("rocksdb.num-running-flushes"),
        database.getAggregatedLongProperty("rocksdb.background-errors"),
        number(writes, "db.user_write_stall_micros") / 1e6,
        (long) number(writes, "db.user_bytes_written"),
        (long) (readGib * GIB),
        (long) (writtenGib * GIB));
  }

  private static double number(Map<String, String> properties, String name) {
    String value = properties.get(name);
    if (value == null) {
      throw new IllegalStateException("RocksDB has no property " + name);
    }
    return Double.parseDouble(value);
  }
}
