package io.massifdb.ddl.store;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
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
    for (DescriptorChange change : after.changesSince(before)) {
      if (change.before() instanceof TableDescriptor table && !table.isView()) {
        if (change.after() instanceof TableDescriptor present) {
          for (IndexDescriptor index : table.allIndexes()) {
            if (present.findIndex(index.id()).isEmpty()) {
              dropped.add(KeyCodec.indexPrefix(table.id(), index.id()));
            }
          }
        } else {
          dropped.add(KeyCodec.tablePrefix(table.id()));
        }
      } else if (change.before() instanceof DatabaseDescriptor && change.after() == null) {
        // Of its large objects.
        dropped.add(KeyCodec.tablePrefix(change.id()));
      }
    }
    return dropped;
  }
}
