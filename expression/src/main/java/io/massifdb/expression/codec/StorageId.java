package io.massifdb.expression.codec;

import io.massifdb.kvapi.GroupKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;

/// The number with which all keys of a table begin: its tenant group above its id. It is a type of
/// its own, so that nobody builds a key from a table's id and misses the rows of a grouped table.
public record StorageId(long value) implements Comparable<StorageId> {
  private static final long TABLE_MASK = (1L << GroupKeys.TABLE_ID_BITS) - 1;

  /// For what can be in no group, such as the large objects of a database.
  public static StorageId ungrouped(long id) {
    return new StorageId(id);
  }

  public static StorageId of(long group, long tableId) {
    return new StorageId(group << GroupKeys.TABLE_ID_BITS | tableId);
  }

  /// The number of the tenant group, or [GroupKeys#NONE].
  public long group() {
    return value >>> GroupKeys.TABLE_ID_BITS;
  }

  public long tableId() {
    return value & TABLE_MASK;
  }

  /// The keys of the table.
  public KeySpan span() {
    return KeySpan.prefix(new Key(KeyCodec.tablePrefix(this)));
  }

  /// The keys of one index of the table.
  public KeySpan span(long indexId) {
    return KeySpan.prefix(new Key(KeyCodec.indexPrefix(this, indexId)));
  }

  /// Compares as the keys do.
  @Override
  public int compareTo(StorageId other) {
    return Long.compare(value, other.value);
  }
}
