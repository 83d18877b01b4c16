package io.massifdb.ddl.store;

import io.massifdb.catalog.descriptor.ClusterDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import java.nio.ByteBuffer;

/// Where the catalog lies. Versioned (area `Keys.CATALOG_START`): `01` version, `02` + begin
/// timestamp: only ever deleted, as a DDL transaction's first write, `03` + slot: [CatalogLog],
/// `10..14` + id: databases, schemas, relations, roles, the cluster, `20` + prefix: rows that were
/// dropped but still take space (`DroppedData`). Unversioned (system area): `44` the secret of
/// `ctid`, `70` + node: descriptor leases, `71` row id blocks, `72` + sequence id: last value of a
/// sequence, `74`: unused, though formats before 9 may have left entries, `75` blocks of ids, `76`
/// + id: jobs (`LegacyIndexJobs`), `7A` + storage id + index id: `PendingLoads`, `7B` + lock: its
///   queue.
public final class CatalogKeys {
  public static final Key VERSION = Key.of(0x03, 0x01);
  static final Key ANCHORS = Key.of(0x03, 0x02);
  static final Key LOG = Key.of(0x03, 0x03);
  static final Key DATABASES = Key.of(0x03, 0x10);
  static final Key SCHEMAS = Key.of(0x03, 0x11);
  static final Key RELATIONS = Key.of(0x03, 0x12);
  static final Key ROLES = Key.of(0x03, 0x13);
  static final Key CLUSTER = Key.of(0x03, 0x14);
  public static final KeySpan OBJECTS = new KeySpan(DATABASES, Key.of(0x03, 0x15));
  public static final Key DROPPED = Key.of(0x03, 0x20);
  public static final Key ROW_IDS = Key.of(0x01, 0x71);
  public static final Key ROW_ADDRESS_SECRET = Key.of(0x01, 0x44);
  static final Key SEQUENCES = Key.of(0x01, 0x72);
  public static final Key LOADS = Key.of(0x01, 0x7A);
  public static final Key LAST_ID = Key.of(0x01, 0x75);

  private CatalogKeys() {}

  static Key object(Key kind, long id) {
    return Keys.append(kind, longBytes(id));
  }

  public static Key of(Descriptor descriptor) {
    Key kind =
        switch (descriptor) {
          case DatabaseDescriptor _ -> DATABASES;
          case SchemaDescriptor _ -> SCHEMAS;
          case Relation _ -> RELATIONS;
          case RoleDescriptor _ -> ROLES;
          case ClusterDescriptor _ -> CLUSTER;
        };
    return object(kind, descriptor.id());
  }

  public static Key relation(long id) {
    return object(RELATIONS, id);
  }

  /// Extracts the id from a descriptor's key.
  public static long idOf(Key object) {
    byte[] bytes = object.bytes();
    return ByteBuffer.wrap(bytes, bytes.length - 8, 8).getLong();
  }

  public static Key sequence(long id) {
    return Keys.append(SEQUENCES, longBytes(id));
  }

  public static byte[] longBytes(long value) {
    return ByteBuffer.allocate(8).putLong(value).array();
  }

  public static long longValue(byte[] bytes) {
    return ByteBuffer.wrap(bytes).getLong();
  }
}
