package io.massifdb.ddl.store;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.codec.StorageId;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The keys of the entries that name dropped tables and indexes.
///
/// No versioned key may be a prefix of another, but a table's prefix is one of its indexes'
/// prefixes. So the entry of a table ends in a byte with which no index id begins.
public final class DroppedKeys {
  private static final byte WHOLE_TABLE = (byte) 0xFF;

  private DroppedKeys() {}

  public static Key ofIndex(StorageId table, long indexId) {
    return Keys.append(CatalogKeys.DROPPED, KeyCodec.indexPrefix(table, indexId));
  }

  /// Returns the key for the prefix of a table or of an index.
  public static Key of(byte[] prefix) {
    Key entry = Keys.append(CatalogKeys.DROPPED, prefix);
    return prefix.length == tablePrefix(prefix).length
        ? Keys.append(entry, new byte[] {WHOLE_TABLE})
        : entry;
  }

  /// Returns the rows that an entry of any format version names.
  public static KeySpan spanOf(Key entry) {
    byte[] prefix = Arrays.copyOfRange(entry.bytes(), CatalogKeys.DROPPED.length(), entry.length());
    byte[] table = tablePrefix(prefix);
    boolean marked = prefix.length > table.length && prefix[table.length] == WHOLE_TABLE;
    return KeySpan.prefix(new Key(marked ? table : prefix));
  }

  private static byte[] tablePrefix(byte[] prefix) {
    return KeyCodec.tablePrefix(KeyCodec.storageId(prefix));
  }

  /// Returns the key prefixes of dropped tables and databases, and of dropped indexes of remaining
  /// tables.
  public static List<byte[]> prefixesBetween(CatalogSnapshot before, CatalogSnapshot after) {
    List<byte[]> dropped = new ArrayList<>();
    for (DescriptorChange change : after.changesSince(before)) {
      if (change.before() instanceof TableDescriptor table && !table.isView()) {
        if (change.after() instanceof TableDescriptor present) {
          for (IndexDescriptor index : table.allIndexes()) {
            if (present.findIndex(index.id()).isEmpty()) {
              dropped.add(KeyCodec.indexPrefix(table.storageId(), index.id()));
            }
          }
        } else {
          dropped.add(KeyCodec.tablePrefix(table.storageId()));
        }
      } else if (change.before() instanceof DatabaseDescriptor && change.after() == null) {
        // Of its large objects.
        dropped.add(KeyCodec.tablePrefix(StorageId.ungrouped(change.id())));
      }
    }
    return dropped;
  }
}
