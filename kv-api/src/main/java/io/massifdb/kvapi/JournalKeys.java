package io.massifdb.kvapi;

import java.nio.ByteBuffer;
import java.util.Arrays;

/// The keys of a table's journal, in which transactions record the order of their changes:
///
/// ```
/// table id, index id 2^32 - 1, shard (1), transaction (8), step (4), part (4)
/// ```
///
/// Change streams read these keys from history and nobody reads them in the present. The store
/// therefore counts their versions as dead from the start, and collects them like any old version.
public final class JournalKeys {
  /// No index can have this id. It sorts the journal after the table's rows and indexes, so that it
  /// often shares a range with the other writes of a transaction.
  private static final byte[] INDEX_ID = {(byte) 0xF3, -1, -1, -1, -1};

  private static final int SUFFIX_BYTES = 17;
  private static final int LARGEST_ONE_BYTE_ID = 239;

  private JournalKeys() {}

  public static KeySpan span(byte[] tablePrefix) {
    return KeySpan.prefix(Keys.append(new Key(tablePrefix), INDEX_ID));
  }

  /// Returns the part of a table's journal that belongs to the transaction of a key in any journal.
  public static KeySpan spanOfTransaction(byte[] tablePrefix, Key key) {
    byte[] transaction =
        Arrays.copyOfRange(key.bytes(), key.length() - SUFFIX_BYTES, key.length() - Long.BYTES);
    return KeySpan.prefix(Keys.append(span(tablePrefix).start(), transaction));
  }

  /// Transactions are spread over 16 shards, so that a busy journal can be split by load.
  public static Key of(byte[] tablePrefix, TransactionId transaction, int step, int part) {
    long begin = transaction.begin().value();
    return new Key(
        ByteBuffer.allocate(tablePrefix.length + INDEX_ID.length + SUFFIX_BYTES)
            .put(tablePrefix)
            .put(INDEX_ID)
            .put((byte) ((begin * 0x9E3779B97F4A7C15L) >>> 60))
            .putLong(begin)
            .putInt(step)
            .putInt(part)
            .array());
  }

  public static boolean contains(Key key) {
    int index = key.length() - SUFFIX_BYTES - INDEX_ID.length;
    if (index < 1) {
      return false;
    }
    byte[] bytes = key.bytes();
    int tableIdBytes = 1 + Math.max(0, (bytes[0] & 0xFF) - LARGEST_ONE_BYTE_ID);
    return index == tableIdBytes
        && Arrays.equals(bytes, index, index + INDEX_ID.length, INDEX_ID, 0, INDEX_ID.length)
        && key.compareTo(Keys.TABLES_START) >= 0;
  }

  /// The step and the part as one number, which orders a transaction's keys across all tables.
  public static long position(Key key) {
    return ByteBuffer.wrap(key.bytes()).getLong(key.length() - Long.BYTES);
  }

  public static int step(Key key) {
    return (int) (position(key) >>> Integer.SIZE);
  }
}
