package io.massifdb.ddl.job;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.codec.KeyCodec;
import java.util.ArrayList;
import java.util.List;

/** Which rows and index entries nobody finds any more after a change of the catalog. */
public final class DroppedPrefixes {
  private DroppedPrefixes() {}

  /**
   * Prefixes of the keys of dropped tables and databases, and of dropped indexes of tables that
   * stay.
   */
  public static List<byte[]> between(CatalogSnapshot before, CatalogSnapshot after) {
    List<byte[]> dropped = new ArrayList<>();
    for (Relation relation : before.relations()) {
      if (!(relation instanceof TableDescriptor table) || table.isView()) {
        continue;
      }
      TableDescriptor present = after.table(table.id()).orElse(null);
      if (present == null) {
        dropped.add(KeyCodec.tablePrefix(table.id()));
      } else if (!present.equals(table)) {
        for (IndexDescriptor index : table.allIndexes()) {
          if (present.allIndexes().stream().noneMatch(each -> each.id() == index.id())) {
            dropped.add(KeyCodec.indexPrefix(table.id(), index.id()));
          }
        }
      }
    }
    for (DatabaseDescriptor database : before.databases()) {
      if (after.database(database.id()).isEmpty()) {
        // Of its large objects.
        dropped.add(KeyCodec.tablePrefix(database.id()));
      }
    }
    return dropped;
  }
}
