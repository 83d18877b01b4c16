package io.massifdb.ddl.store;

import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.kvapi.KeyValue;
import java.util.List;

/// Direct access to the counter behind [CatalogStore#newId], for restoring the objects of another
/// cluster.
public final class IdCounter {
  private IdCounter() {}

  /// Returns the highest id that the counter in these entries had allocated, or 0 if they lack it.
  public static long highest(List<KeyValue> systemEntries) {
    for (KeyValue entry : systemEntries) {
      byte[] value = entry.value();
      if (value != null && entry.key().equals(CatalogKeys.LAST_ID)) {
        return InitialCatalog.FIRST_ID - 1 + CatalogKeys.longValue(value);
      }
    }
    return 0;
  }

  /// Allocates consecutive ids above `floor`, and returns the first.
  public static long take(MetaEntries entries, int count, long floor) {
    while (true) {
      byte[] present = entries.get(CatalogKeys.LAST_ID);
      long taken =
          Math.max(
              present == null ? 0 : CatalogKeys.longValue(present),
              floor - InitialCatalog.FIRST_ID + 1);
      byte[] raised = CatalogKeys.longBytes(taken + count);
      if (entries.compareAndSetOnce(CatalogKeys.LAST_ID, present, raised)) {
        return InitialCatalog.FIRST_ID + taken;
      }
    }
  }
}
