package io.massifdb.server.placement;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.cluster.membership.ClusterReply.RangeReport;
import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.cluster.placement.Conformance;
import io.massifdb.cluster.placement.Violation;
import io.massifdb.kvapi.Key;
import io.massifdb.systemcatalog.state.PlacementState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Judges the ranges of the whole cluster, as the nodes report them.
public record NodePlacementState(
    Supplier<StatusReport> status,
    Supplier<CatalogSnapshot> catalogs,
    CatalogPlacements placements,
    Supplier<Duration> gcTtl,
    Leaseholders leaseholders)
    implements PlacementState {
  @Override
  public Duration usualGcTtl() {
    return gcTtl.get();
  }

  @Override
  public @Nullable Leaseholder leaseholderOf(Key key) {
    return leaseholders.of(key);
  }

  @Override
  public List<RangeViolation> violations() {
    StatusReport report = status.get();
    Conformance judge =
        new Conformance(placements.currentOrDefault(), report.members(), report.standings());
    NavigableMap<Key, String> tables = tables(catalogs.get());
    List<RangeViolation> found = new ArrayList<>();
    Key covered = Key.MIN;
    for (RangeReport range : report.ranges()) {
      // A replica that lags may still report a range that was merged away.
      if (range.leaseholder() == null && range.end().compareTo(covered) <= 0) {
        continue;
      }
      covered = range.end();
      for (Violation violation : judge.violations(range)) {
        found.add(
            new RangeViolation(
                range.id(),
                firstTable(tables, range),
                violation.kind().label(),
                violation.detail()));
      }
    }
    return found;
  }

  private static NavigableMap<Key, String> tables(CatalogSnapshot catalog) {
    NavigableMap<Key, String> byStart = new TreeMap<>();
    for (Relation relation : catalog.relations()) {
      if (relation instanceof TableDescriptor table && !table.isView()) {
        String schema = catalog.schema(table.schemaId()).map(it -> it.name()).orElse("");
        byStart.put(table.storageId().span().start(), schema + "." + table.name());
      }
    }
    return byStart;
  }

  private static @Nullable String firstTable(NavigableMap<Key, String> tables, RangeReport range) {
    Map.Entry<Key, String> around = tables.floorEntry(range.start());
    if (around != null && range.start().startsWith(around.getKey())) {
      return around.getValue();
    }
    Map.Entry<Key, String> next = tables.higherEntry(range.start());
    return next != null && next.getKey().compareTo(range.end()) < 0 ? next.getValue() : null;
  }
}
