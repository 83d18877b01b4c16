package io.massifdb.server.placement;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.zone.DroppedRetention;
import io.massifdb.catalog.zone.Zones;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.placement.SpanPlacements;
import io.massifdb.kvapi.port.Retention;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.task.Deadline;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The retention of every key: that of its placement, or the longer one of rows that were dropped
/// there. Thread-safe.
public final class CatalogRetention {
  private record Known(long catalogVersion, DroppedRetention dropped, Deadline fresh) {}

  private final CatalogPlacements placements;
  private final Supplier<CatalogSnapshot> catalogs;
  private final Supplier<List<KeySpan>> droppedSpans;
  private final Clock clock;
  private final Duration interval;
  private volatile @Nullable Known known;

  /// @param droppedSpans reads the spans that are not cleared yet, and blocks
  /// @param interval how long a span may still count after it was cleared
  public CatalogRetention(
      CatalogPlacements placements,
      Supplier<CatalogSnapshot> catalogs,
      Supplier<List<KeySpan>> droppedSpans,
      Clock clock,
      Duration interval) {
    this.placements = placements;
    this.catalogs = catalogs;
    this.droppedSpans = droppedSpans;
    this.clock = clock;
    this.interval = interval;
  }

  /// Null until the node has read the catalog. It may block.
  public @Nullable Retention current() {
    // The placements come first, so that the spans include every table that they lack.
    SpanPlacements spans = placements.current();
    if (spans == null) {
      return null;
    }
    if (spans.equals(SpanPlacements.DEFAULT)) {
      return Retention.UNIFORM;
    }
    Retention dropped = dropped(catalogs.get());
    return (span, usual) ->
        Collections.max(List.of(spans.gcTtl(span, usual), dropped.longest(span, usual)));
  }

  /// Only a change of the catalog drops rows that had readers, but they are cleared without one.
  /// The answer is kept because a merge asks again while its range, perhaps the catalog's, is
  /// frozen.
  private Retention dropped(CatalogSnapshot catalog) {
    Known last = known;
    if (last == null
        || last.catalogVersion != catalog.version()
        || (!last.dropped.isEmpty() && last.fresh.hasPassed())) {
      boolean differs =
          Zones.objects(catalog).stream().anyMatch(it -> Zones.own(it).gcTtlSeconds() != null);
      last =
          new Known(
              catalog.version(),
              new DroppedRetention(catalog, differs ? droppedSpans.get() : List.of()),
              Deadline.in(clock, interval));
      known = last;
    }
    return last.dropped;
  }
}
