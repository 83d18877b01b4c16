package io.massifdb.catalog.zone;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.codec.StorageId;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.placement.Placement;
import io.massifdb.kvapi.placement.SpanPlacements;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/// Maps the zone configurations of a catalog onto the key space.
///
/// The keys between two tables belong to dropped or future tables. They take the placement of the
/// preceding table's database, so that its tables need no range boundaries between them. Where
/// another database may come next, they do so only if that loses no replicas and no history.
/// Between two tables with the same placement, they take that one under the same condition.
public final class ZoneSpans {
  private ZoneSpans() {}

  /// A table, or a database with its large objects.
  private record Owner(long databaseId, Placement own, Placement database) {}

  public static SpanPlacements of(CatalogSnapshot catalog) {
    Placement usual = Zones.ofCluster(catalog);
    NavigableMap<Long, Owner> owners = owners(catalog);
    Map<Key, Placement> starts = new HashMap<>(Map.of(Keys.TABLES_START, usual));
    int replicas = usual.replicas();
    for (Map.Entry<Long, Owner> entry : owners.entrySet()) {
      Owner owner = entry.getValue();
      Map.Entry<Long, Owner> next = owners.higherEntry(entry.getKey());
      boolean staysInDatabase =
          (next != null && next.getValue().databaseId == owner.databaseId)
              || (owner.database.replicas() >= usual.replicas()
                  && Objects.equals(owner.database.gcTtl(), usual.gcTtl()));
      starts.put(start(entry.getKey()), owner.own);
      Placement gap = staysInDatabase ? owner.database : usual;
      boolean joins = next != null && joins(owner, next.getValue());
      starts.put(start(entry.getKey() + 1), joins ? owner.own : gap);
      replicas = Math.max(replicas, owner.own.replicas());
    }
    return SpanPlacements.of(ofSystem(usual, replicas), starts);
  }

  /// Whether the keys between two tables take the placement that both have. Indexes take their
  /// numbers from the tables' counter, so there are such keys after every table, and the two could
  /// otherwise never share a range. A dropped table there must lose no replicas and no history.
  private static boolean joins(Owner left, Owner right) {
    return left.equals(right)
        && left.own.replicas() >= left.database.replicas()
        && Objects.equals(left.own.gcTtl(), left.database.gcTtl());
  }

  /// Every table needs the system ranges, so they get as many replicas as the best replicated
  /// table.
  private static Placement ofSystem(Placement usual, int mostReplicas) {
    int replicas = usual.constraints().isEmpty() ? mostReplicas : usual.replicas();
    return new Placement(
        Math.max(replicas, Placement.DEFAULT.replicas()),
        usual.constraints(),
        usual.leasePreferences(),
        usual.gcTtl());
  }

  private static NavigableMap<Long, Owner> owners(CatalogSnapshot catalog) {
    NavigableMap<Long, Owner> owners = new TreeMap<>();
    for (DatabaseDescriptor database : catalog.databases()) {
      Placement placement = Zones.of(catalog, database);
      owners.put(database.id(), new Owner(database.id(), placement, placement));
    }
    for (Relation relation : catalog.relations()) {
      Owner database = owners.get(relation.databaseId());
      if (relation instanceof TableDescriptor table && !table.isView() && database != null) {
        Placement own =
            table.isPartition()
                ? Zones.of(catalog, table)
                : table.properties().zone().under(database.own);
        owners.put(table.storageId().value(), new Owner(table.databaseId(), own, database.own));
      }
    }
    return owners;
  }

  private static Key start(long id) {
    return new Key(KeyCodec.tablePrefix(new StorageId(id)));
  }
}
