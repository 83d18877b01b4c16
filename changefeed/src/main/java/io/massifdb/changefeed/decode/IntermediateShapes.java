package io.massifdb.changefeed.decode;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Finds how a table is published partway through a transaction, after some of its DDL.
final class IntermediateShapes {
  private final PublishedSchema before;
  private final PublishedSchema after;
  private final Map<Version, Optional<TableShape>> known = new HashMap<>();
  private @Nullable CatalogSnapshot base;

  private record Version(long tableId, List<Descriptor> descriptors) {}

  IntermediateShapes(PublishedSchema before, PublishedSchema after) {
    this.before = before;
    this.after = after;
  }

  /// Returns null if the table was not published at that point.
  ///
  /// @param descriptors the descriptors in the table's journal entry
  @Nullable TableShape of(long tableId, List<Descriptor> descriptors) {
    if (descriptors.isEmpty()) {
      return before.tables().get(tableId);
    }
    return known.computeIfAbsent(new Version(tableId, descriptors), this::shape).orElse(null);
  }

  private Optional<TableShape> shape(Version version) {
    CatalogSnapshot catalog = base();
    for (Descriptor descriptor : version.descriptors()) {
      catalog = catalog.with(new DescriptorChange(null, descriptor));
    }
    TableDescriptor table = catalog.table(version.tableId()).orElse(null);
    return Optional.ofNullable(table == null ? null : after.shape(table, catalog));
  }

  /// Returns the earlier catalog plus the objects that the transaction created, since columns may
  /// have new types.
  private CatalogSnapshot base() {
    if (base == null) {
      CatalogSnapshot catalog = before.catalog();
      for (DescriptorChange change : after.catalog().changesSince(before.catalog())) {
        if (change.before() == null) {
          catalog = catalog.with(change);
        }
      }
      base = catalog;
    }
    return base;
  }
}
