package io.massifdb.catalog.zone;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.codec.StorageId;
import io.massifdb.kvapi.GroupKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.placement.Placement;
import io.massifdb.kvapi.port.Retention;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/// The retention of the rows that were dropped in a tenant group, or that a table left behind when
/// it changed its group. [ZoneSpans] gives their keys the placement of a neighbour, which may
/// belong to any database. Immutable.
///
/// Rows keep the retention of their table while it exists, and then that of their group's database.
/// Nothing names the database of a group without tables, so it gets the longest of all.
public final class DroppedRetention implements Retention {
  /// The keys of a storage id, and the placements whose longest retention applies to them.
  private record Kept(KeySpan span, Set<Placement> placements) {}

  private final NavigableMap<Key, Kept> byStart = new TreeMap<>();

  /// @param dropped the tables and indexes whose rows are not cleared yet
  public DroppedRetention(CatalogSnapshot catalog, List<KeySpan> dropped) {
    Set<Placement> ofAll = new HashSet<>(Set.of(Zones.ofCluster(catalog)));
    catalog.databases().forEach(database -> ofAll.add(Zones.of(catalog, database)));
    Map<Long, Set<Placement>> ofGroups = dropped.isEmpty() ? Map.of() : ofGroups(catalog);
    for (KeySpan span : dropped) {
      StorageId id = KeyCodec.storageId(span.start().bytes());
      TableDescriptor table = catalog.table(id.tableId()).orElse(null);
      if (table != null && !table.storageId().equals(id)) {
        keep(id, Set.of(Zones.of(catalog, table)));
      } else if (table == null && id.group() != GroupKeys.NONE) {
        keep(id, ofGroups.getOrDefault(id.group(), ofAll));
      }
    }
  }

  /// Returns the placement of each group's database. It has several if their hashes collide.
  private static Map<Long, Set<Placement>> ofGroups(CatalogSnapshot catalog) {
    Map<Long, Set<Placement>> groups = new HashMap<>();
    for (Relation relation : catalog.relations()) {
      if (relation instanceof TableDescriptor table
          && table.storageId().group() != GroupKeys.NONE) {
        groups
            .computeIfAbsent(table.storageId().group(), _ -> new HashSet<>())
            .add(Zones.of(catalog, catalog.database(table.databaseId()).orElseThrow()));
      }
    }
    return groups;
  }

  private void keep(StorageId id, Set<Placement> placements) {
    byStart.put(id.span().start(), new Kept(id.span(), placements));
  }

  public boolean isEmpty() {
    return byStart.isEmpty();
  }

  /// Returns zero if the span has no such rows.
  @Override
  public Duration longest(KeySpan span, Duration clusterTtl) {
    Key from = Objects.requireNonNullElse(byStart.floorKey(span.start()), span.start());
    return byStart.subMap(from, span.end()).values().stream()
        .filter(it -> it.span.overlaps(span))
        .flatMap(it -> it.placements.stream())
        .map(it -> Objects.requireNonNullElse(it.gcTtl(), clusterTtl))
        .max(Duration::compareTo)
        .orElse(Duration.ZERO);
  }
}
