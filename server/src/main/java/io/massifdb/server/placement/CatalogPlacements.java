package io.massifdb.server.placement;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.zone.ZoneSpans;
import io.massifdb.catalog.zone.Zones;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.placement.SpanPlacements;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The placements of the node's catalog, recomputed lazily after a change. Thread-safe.
public final class CatalogPlacements {
  private record Computed(CatalogSnapshot catalog, SpanPlacements placements, boolean configured) {}

  private final Supplier<CatalogSnapshot> catalogs;

  private volatile Computed computed =
      new Computed(CatalogSnapshot.empty(), SpanPlacements.DEFAULT, false);

  public CatalogPlacements(Supplier<CatalogSnapshot> catalogs) {
    this.catalogs = catalogs;
  }

  /// Null until the node has read the catalog: nothing may be merged, moved or discarded yet.
  public @Nullable SpanPlacements current() {
    CatalogSnapshot catalog = catalogs.get();
    if (catalog.version() == 0) {
      return null;
    }
    Computed last = computed;

    if (last.catalog.version() != catalog.version()) {
      // Without any zone configuration, inspect only the changes instead of every table.
      boolean configured =
          last.configured
              || catalog.changesSince(last.catalog).stream()
                  .anyMatch(change -> !Zones.own(change.after()).isInherited());
      last =
          new Computed(
              catalog, configured ? ZoneSpans.of(catalog) : SpanPlacements.DEFAULT, configured);
      computed = last;
    }
    return last.placements;
  }

  /// For reporting only.
  public SpanPlacements currentOrDefault() {
    return Objects.requireNonNullElse(current(), SpanPlacements.DEFAULT);
  }

  /// Whether the ranges on both sides of the key must stay apart.
  public boolean isBoundary(Key key) {
    SpanPlacements placements = current();
    return placements == null || placements.isBoundary(key);
  }

  /// The name of the database whose table has the key; null if there is none.
  public @Nullable String databaseOf(Key key) {
    if (key.compareTo(Keys.TABLES_START) <= 0) {
      return null;
    }
    CatalogSnapshot catalog = catalogs.get();
    return catalog
        .relation(KeyCodec.tableId(key.bytes()))
        .flatMap(relation -> catalog.database(relation.databaseId()))
        .map(DatabaseDescriptor::name)
        .orElse(null);
  }
}
