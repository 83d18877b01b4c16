package io.massifdb.rangestore.engine;

import io.massifdb.kvapi.seam.Family;
import java.util.Objects;
import java.util.Properties;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.IndexType;

/// How each family is laid out on disk.
final class FamilyOptions {
  private static final int DATA_BLOCK_BYTES = 16 << 10;
  private static final int SMALL_BLOCK_BYTES = 4 << 10;
  private static final double BLOOM_BITS_PER_KEY = 10;

  /// An ingested file waits in level 0 until the files that it overlaps are rewritten.
  static final int DATA_FILE_BYTES = 8 << 20;

  /// Until the last level is this large, every compaction of level 0 rewrites all of it. RocksDB's
  /// default of 256 MiB can hold tens of millions of compressed versions.
  private static final int BASE_LEVEL_BYTES = 32 << 20;

  /// Moves go through a table in key order, so their files hardly overlap. Each compaction of level
  /// 0 rewrites the older versions of its rows, and should therefore wait for a good part of a
  /// move.
  private static final int HISTORY_LEVEL0_FILES = 12;

  /// The limit is high, because a stall stops all ranges, and each flush adds a file to every
  /// family.
  static final int LEVEL0_FILES_MAX = 100;

  /// The files of a bulk load are small and do not overlap each other.
  private static final int DATA_LEVEL0_FILES_MAX = 1000;

  private FamilyOptions() {}

  static ColumnFamilyOptions of(Family family, Cache cache, long writeBufferBytes) {
    return switch (family) {
      case DATA ->
          options(compactingTombstones(), cache, DATA_BLOCK_BYTES)
              .setWriteBufferSize(writeBufferBytes / 2)
              .setTargetFileSizeBase(DATA_FILE_BYTES)
              .setMaxBytesForLevelBase(BASE_LEVEL_BYTES)
              .setLevel0SlowdownWritesTrigger(DATA_LEVEL0_FILES_MAX / 2)
              .setLevel0StopWritesTrigger(DATA_LEVEL0_FILES_MAX)
              .setBottommostCompressionType(CompressionType.ZSTD_COMPRESSION);
      case HISTORY ->
          options(new ColumnFamilyOptions(), cache, DATA_BLOCK_BYTES)
              .setWriteBufferSize(writeBufferBytes / 4)
              .setTargetFileSizeBase(DATA_FILE_BYTES)
              .setMaxBytesForLevelBase(BASE_LEVEL_BYTES)
              .setLevel0FileNumCompactionTrigger(HISTORY_LEVEL0_FILES)
              .setBottommostCompressionType(CompressionType.ZSTD_COMPRESSION);
      case INTENT, META ->
          options(new ColumnFamilyOptions(), cache, SMALL_BLOCK_BYTES)
              .setWriteBufferSize(writeBufferBytes / 4);
    };
  }

  /// Keeps a family's compactions, and the files that they take whole, small enough for the disk.
  static void limitCompactions(ColumnFamilyOptions options, CompactionRoom room) {
    long bytes = room.compactionBytes();
    options
        .setMaxCompactionBytes(bytes)
        .setTargetFileSizeBase(Math.min(options.targetFileSizeBase(), bytes / 3));
  }

  /// The default family holds one key, the marker of [DurableFlush].
  static ColumnFamilyOptions ofDefault(Cache cache) {
    return options(new ColumnFamilyOptions(), cache, SMALL_BLOCK_BYTES)
        .setWriteBufferSize(64 << 10);
  }

  /// RocksDB compacts each file in which half of some run of entries are tombstones.
  private static ColumnFamilyOptions compactingTombstones() {
    Properties properties = new Properties();
    // The Java API has a setter for this on Options only.
    properties.setProperty(
        "table_properties_collectors",
        "{{id=CompactOnDeletionCollector;window_size=2048;deletion_trigger=1000}}");
    return Objects.requireNonNull(
        ColumnFamilyOptions.getColumnFamilyOptionsFromProps(properties),
        "RocksDB does not know the options");
  }

  /// Keeps RocksDB's bytewise comparator, which matches the order of `Key`.
  private static ColumnFamilyOptions options(
      ColumnFamilyOptions base, Cache cache, int blockBytes) {
    BlockBasedTableConfig table =
        new BlockBasedTableConfig()
            .setBlockSize(blockBytes)
            .setBlockCache(cache)
            .setFilterPolicy(new BloomFilter(BLOOM_BITS_PER_KEY))
            // A file's whole filter or index can outgrow a shard of the block cache, and every
            // lookup would then read it again. Partitions are as small as blocks of data.
            .setIndexType(IndexType.kTwoLevelIndexSearch)
            .setPartitionFilters(true)
            .setMetadataBlockSize(DATA_BLOCK_BYTES)
            .setPinTopLevelIndexAndFilter(true)
            .setCacheIndexAndFilterBlocks(true)
            .setCacheIndexAndFilterBlocksWithHighPriority(true)
            .setPinL0FilterAndIndexBlocksInCache(true)
            .setFormatVersion(5);
    return base.setTableFormatConfig(table)
        .setCompressionType(CompressionType.LZ4_COMPRESSION)
        .setLevelCompactionDynamicLevelBytes(true)
        .setLevel0SlowdownWritesTrigger(LEVEL0_FILES_MAX / 2)
        .setLevel0StopWritesTrigger(LEVEL0_FILES_MAX)
        .setMaxWriteBufferNumber(4);
  }
}
