package io.massifdb.ddl.index;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.collect.Each;
import io.massifdb.systemcatalog.dependency.IndexZoneRules;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.LongSupplier;

/// Gives the indexes that a change adds to existing tables ids that are never reused. A table's own
/// counter would repeat an id after a rollback, and entries that were ingested under it would then
/// appear in the later index.
public final class IndexIds {
  private final CatalogSnapshot catalog;
  private final LongSupplier newId;
  private final List<SchemaChange.NewIndex> newIndexes;

  private IndexIds(
      CatalogSnapshot catalog, LongSupplier newId, List<SchemaChange.NewIndex> newIndexes) {
    this.catalog = catalog;
    this.newId = newId;
    this.newIndexes = new ArrayList<>(newIndexes);
  }

  public static SchemaChange madeUnique(
      CatalogSnapshot before, SchemaChange change, LongSupplier newId) {
    IndexIds ids = new IndexIds(change.catalog(), newId, change.newIndexes());
    CatalogSnapshot after = change.catalog();
    for (TableDescriptor table : change.catalog().tablesChangedSince(before)) {
      TableDescriptor old = before.table(table.id()).orElse(null);
      if (old != null && table.nextIndexId() > old.nextIndexId()) {
        after =
            after.with(
                table
                    .withPrimary(ids.renumbered(table.primary(), old, table))
                    .withIndexes(
                        table.indexes().stream()
                            .map(index -> ids.renumbered(index, old, table))
                            .toList()));
      }
    }
    List<SchemaChange.Effect> effects = new ArrayList<>(ids.newIndexes);
    effects.addAll(Each.filter(change.effects(), it -> !(it instanceof SchemaChange.NewIndex)));
    return new SchemaChange(after, effects);
  }

  private IndexDescriptor renumbered(
      IndexDescriptor index, TableDescriptor old, TableDescriptor table) {
    if (index.id() < old.nextIndexId()) {
      return index;
    }
    // Another node, with a later block of ids, may have raised the table's counter.
    long id = newId.getAsLong();
    while (id < table.nextIndexId()) {
      id = newId.getAsLong();
    }
    IndexDescriptor renumbered = index.withId(Math.toIntExact(id));
    Collections.replaceAll(
        newIndexes,
        new SchemaChange.NewIndex(table.id(), index.id()),
        new SchemaChange.NewIndex(table.id(), renumbered.id()));
    // Under its new id the index is built again, by this node's rules. But the rows of a
    // partitioned table stay in their partitions.
    return table.isPartitioned() ? renumbered : IndexZoneRules.renewed(table, renumbered, catalog);
  }
}
