package io.massifdb.ddl.store;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Keys;
import java.util.Arrays;

/// The keys of table statistics: unversioned, in the system area, under `73` + table id.
public final class StatisticsKeys {
  public static final Key TABLES = Key.of(0x01, 0x73);

  private StatisticsKeys() {}

  public static Key table(long tableId) {
    return Keys.append(TABLES, CatalogKeys.longBytes(tableId));
  }

  /// Extracts the table id from a key.
  public static long tableId(Key key) {
    byte[] bytes = key.bytes();
    return CatalogKeys.longValue(Arrays.copyOfRange(bytes, bytes.length - 8, bytes.length));
  }
}
