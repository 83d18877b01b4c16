package io.massifdb.catalog.zone;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.codec.StorageId;
import io.massifdb.kvapi.GroupKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.placement.Placement;
import io.massifdb.kvapi.placement.SpanPlacements;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Maps the zone configurations of a catalog onto the key space.
///
/// The keys between two tables belong to dropped or future tables. They take the placement of the
/// preceding table's database, so that its tables need no range boundaries between them. Where
/// another database may come next, they do so only if that loses no replicas and no history.
/// Between two tables with the same placement, they take that one under the same condition.
///
/// Within a tenant group such keys take the placement of the table beside them, so that a group
/// whose tables are configured alike has boundaries only at its edges. [DroppedRetention] keeps the
/// history of what was dropped in groups.
public final class ZoneSpans {
  private ZoneSpans() {}

  /// A table, or a database with its large objects.
  private record Owner(long databaseId, Placement own, Placement database) {}

  public static SpanPlacements of(CatalogSnapshot catalog) {
    Placement usual = Zones.ofCluster(catalog);
    NavigableMap<StorageId, Owner> owners = owners(catalog);
    Map<Key, Placement> starts = new HashMap<>(Map.of(Keys.TABLES_START, usual));
    int replicas = usual.replicas();
    long lastGroup = GroupKeys.NONE;
    for (Map.Entry<StorageId, Owner> entry : owners.entrySet()) {
      Owner owner = entry.getValue();
      long group = entry.getKey().group();
      KeySpan keys = group == GroupKeys.NONE ? keys(entry.getKey()) : GroupKeys.span(group);
      if (lastGroup == GroupKeys.NONE && group != GroupKeys.NONE) {
        starts.put(GroupKeys.ALL.start(), betweenGroups(owner.database, usual));
      }
      starts.put(group == lastGroup ? keys(entry.getKey()).start() : keys.start(), owner.own);
      Map.Entry<StorageId, Owner> next = owners.higherEntry(entry.getKey());
      // The tables of any database may come between the last ungrouped one and the first group.
      Owner right =
          next == null || (group == GroupKeys.NONE && next.getKey().group() != GroupKeys.NONE)
              ? null
              : next.getValue();
      Placement gap = gap(owner, right, group, usual);
      starts.put(keys.end(), group == GroupKeys.NONE ? gap : betweenGroups(gap, usual));
      replicas = Math.max(replicas, owner.own.replicas());
      lastGroup = group;
    }
    return SpanPlacements.of(ofSystem(usual, replicas), starts);
  }

  /// Returns the placement of the keys after a table, or after the group that it ends.
  private static Placement gap(Owner left, @Nullable Owner right, long group, Placement usual) {
    boolean grouped = group != GroupKeys.NONE;
    boolean sameDatabase = right == null ? grouped : right.databaseId == left.databaseId;
    // Indexes take their numbers from the tables' counter and groups theirs from a hash, so such
    // keys follow nearly every table. Equal neighbours could otherwise never share a range, and
    // each group with a placement of its own would bring an empty range.
    if (sameDatabase && (grouped || left.equals(right)) && keeps(left.own, left.database)) {
      return left.own;
    }
    return sameDatabase || keeps(left.database, usual) ? left.database : usual;
  }

  /// A dropped group of any database may lie between two groups of one.
  private static Placement betweenGroups(Placement ofNeighbour, Placement usual) {
    return ofNeighbour.replicas() < usual.replicas() ? usual : ofNeighbour;
  }

  /// Whether a dropped table loses no replicas and no history under a placement other than its own.
  private static boolean keeps(Placement other, Placement own) {
    return other.replicas() >= own.replicas() && Objects.equals(other.gcTtl(), own.gcTtl());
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

  private static NavigableMap<StorageId, Owner> owners(CatalogSnapshot catalog) {
    NavigableMap<StorageId, Owner> owners = new TreeMap<>();
    for (DatabaseDescriptor database : catalog.databases()) {
      Placement placement = Zones.of(catalog, database);
      owners.put(
          StorageId.ungrouped(database.id()), new Owner(database.id(), placement, placement));
    }
    for (Relation relation : catalog.relations()) {
      Owner database = owners.get(StorageId.ungrouped(relation.databaseId()));
      if (relation instanceof TableDescriptor table && !table.isView() && database != null) {
        Placement own =
            table.isPartition()
                ? Zones.of(catalog, table)
                : table.properties().zone().under(database.own);
        owners.put(table.storageId(), new Owner(table.databaseId(), own, database.own));
      }
    }
    return owners;
  }

  /// The span ends where that of the next id begins, also if that id is a byte longer.
  private static KeySpan keys(StorageId id) {
    return new KeySpan(id.span().start(), new StorageId(id.value() + 1).span().start());
  }
}
