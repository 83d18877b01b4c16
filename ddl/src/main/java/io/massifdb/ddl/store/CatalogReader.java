package io.massifdb.ddl.store;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.codec.DescriptorCodec;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.txnlayer.ReadSpec;
import io.massifdb.txnlayer.ScanChunk;
import io.massifdb.txnlayer.ScanCursor;
import io.massifdb.txnlayer.ScanSpec;
import io.massifdb.txnlayer.Transaction;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Reads the stored catalog as a transaction sees it.
public final class CatalogReader {
  private CatalogReader() {}

  /// Returns 0 if no catalog exists yet.
  public static long version(Transaction transaction) {
    return version(transaction.reads().get(CatalogKeys.VERSION));
  }

  static long version(byte @Nullable [] stored) {
    return stored == null ? 0 : CatalogKeys.longValue(stored);
  }

  public static Optional<TableDescriptor> table(Transaction transaction, long id) {
    byte[] stored = transaction.reads().get(CatalogKeys.object(CatalogKeys.RELATIONS, id));
    return stored != null && DescriptorCodec.decode(stored) instanceof TableDescriptor table
        ? Optional.of(table)
        : Optional.empty();
  }

  /// Reads every descriptor.
  static CatalogSnapshot all(Transaction transaction) {
    CatalogSnapshot catalog = CatalogSnapshot.empty();
    try (ScanCursor cursor = transaction.reads().scan(ScanSpec.all(CatalogKeys.OBJECTS))) {
      for (ScanChunk chunk = cursor.next(); chunk != null; chunk = cursor.next()) {
        if (chunk instanceof ScanChunk.Pairs(var pairs)) {
          for (KeyValue pair : pairs) {
            catalog = with(catalog, pair.key(), pair.value());
          }
        }
      }
    }
    return catalog;
  }

  /// Rereads the descriptors at these keys into the snapshot.
  static CatalogSnapshot refreshed(Transaction transaction, CatalogSnapshot old, List<Key> keys) {
    List<byte @Nullable []> values = transaction.reads().read(keys, ReadSpec.PLAIN).values();
    CatalogSnapshot catalog = old;
    for (int i = 0; i < keys.size(); i++) {
      catalog = with(catalog, keys.get(i), values.get(i));
    }
    return catalog;
  }

  /// Adds a stored descriptor to the snapshot, or removes the key's object if the value is null.
  static CatalogSnapshot with(CatalogSnapshot catalog, Key key, byte @Nullable [] value) {
    if (value != null) {
      return catalog.with(new DescriptorChange(null, DescriptorCodec.decode(value)));
    }
    long id = CatalogKeys.idOf(key);
    if (key.startsWith(CatalogKeys.DATABASES)) {
      return catalog.withoutDatabase(id);
    }
    if (key.startsWith(CatalogKeys.CLUSTER)) {
      return catalog.withoutCluster();
    }
    if (key.startsWith(CatalogKeys.SCHEMAS)) {
      return catalog.withoutSchema(id);
    }
    return key.startsWith(CatalogKeys.RELATIONS)
        ? catalog.withoutRelation(id)
        : catalog.withoutRole(id);
  }
}
