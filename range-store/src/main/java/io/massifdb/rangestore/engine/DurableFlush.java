package io.massifdb.rangestore.engine;

import java.nio.ByteBuffer;
import java.util.List;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.ReadOptions;
import org.rocksdb.ReadTier;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

/// Flushes all families, and returns only when the files prove that the flush is done. Thread-safe.
///
/// RocksDB's own wait is not reliable. It pairs the families of an atomic flush with the ids of
/// their memtables in two different orders, and so can return when an earlier flush ends. This
/// class writes a marker before it flushes, and reads it back from the files alone. Every flush
/// covers all families at one point, so whatever precedes a durable marker is durable too.
///
/// The marker is the only key of RocksDB's default family. Its value is at most the sequence number
/// of the write that stored it.
final class DurableFlush implements AutoCloseable {
  private static final byte[] MARKER = {'f', 'l', 'u', 's', 'h'};

  private final RocksDB database;
  private final List<ColumnFamilyHandle> families;
  private final WriteOptions withoutLog = new WriteOptions().setDisableWAL(true);
  private final ReadOptions fromFiles = new ReadOptions().setReadTier(ReadTier.PERSISTED_TIER);
  private final FlushOptions waiting = new FlushOptions().setWaitForFlush(true);

  /// @param families all of them, the default one included
  DurableFlush(RocksDB database, List<ColumnFamilyHandle> families) {
    this.database = database;
    this.families = List.copyOf(families);
  }

  /// Makes everything durable that was written before the call.
  void run() throws RocksDBException {
    long written = database.getLatestSequenceNumber();
    while (durableSequence() < written) {
      // Each round writes the marker, because another thread may have put a lower one over it.
      long next = database.getLatestSequenceNumber() + 1;
      database.put(withoutLog, MARKER, ByteBuffer.allocate(Long.BYTES).putLong(next).array());
      database.flush(waiting, families);
    }
  }

  private long durableSequence() throws RocksDBException {
    byte[] value = database.get(fromFiles, MARKER);
    return value == null ? 0 : ByteBuffer.wrap(value).getLong();
  }

  @Override
  public void close() {
    withoutLog.close();
    fromFiles.close();
    waiting.close();
  }
}
