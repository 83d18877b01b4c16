package io.massifdb.ddl.store;

import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.codec.KeyColumn;
import io.massifdb.expression.codec.StorageId;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import java.util.List;

/// The keys of large objects. They are stored like a table that has their database's id, which no
/// real table has. Index 1 holds a [LargeObjectEntry] per oid, and index 2 the pages by oid and
/// page number.
public final class LargeObjectKeys {
  private static final int ENTRIES = 1;
  private static final int PAGES = 2;
  private static final KeyColumn NUMBER = new KeyColumn(SqlType.INT8, false, false);
  private static final List<KeyColumn> COLUMNS = List.of(NUMBER, NUMBER);

  private LargeObjectKeys() {}

  public static Key entry(long databaseId, long oid) {
    return new Key(
        KeyCodec.encode(StorageId.ungrouped(databaseId), ENTRIES, COLUMNS, List.of(oid)));
  }

  public static KeySpan entries(long databaseId) {
    return StorageId.ungrouped(databaseId).span(ENTRIES);
  }

  /// Extracts the oid from a key of [#entry].
  public static long oid(Key entry) {
    Object oid = KeyCodec.decode(entry.bytes(), List.of(NUMBER))[0];
    return oid instanceof Long number ? number : 0;
  }

  public static Key page(long databaseId, long oid, long page) {
    return new Key(
        KeyCodec.encode(StorageId.ungrouped(databaseId), PAGES, COLUMNS, List.of(oid, page)));
  }
}
