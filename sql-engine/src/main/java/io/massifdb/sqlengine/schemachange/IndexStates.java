package io.massifdb.sqlengine.schemachange;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.SchemaState;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.SchemaChange;
import java.util.List;
import java.util.Set;

/** The states in which a DDL statement leaves the indexes that it creates and drops. */
final class IndexStates {
  /** How the names of dropped indexes begin while they are still maintained. */
  private static final String RETIRED = "........dropped.";

  private IndexStates() {}

  /** A new index of a table that no other transaction uses is public at once. */
  static CatalogSnapshot publicWhereOwn(SchemaChange change, Set<Long> created) {
    CatalogSnapshot catalog = change.catalog();
    for (SchemaChange.NewIndex index : change.newIndexes()) {
      if (created.contains(index.tableId())) {
        catalog = withState(catalog, index, SchemaState.PUBLIC);
      }
    }
    return catalog;
  }

  /**
   * Others read a dropped index until they have moved on, so it stays, maintained and under no name
   * of the user's, until nobody does.
   */
  static CatalogSnapshot retiring(
      CatalogSnapshot committed,
      CatalogSnapshot before,
      CatalogSnapshot after,
      List<SchemaWork.RetireIndex> work,
      String sql) {
    CatalogSnapshot result = after;
    for (TableDescriptor changed : after.tablesChangedSince(before)) {
      TableDescriptor table = changed;
      TableDescriptor old = before.table(table.id()).orElse(null);
      if (old == null
          || !table.isShapedAs(old) // fenced: nobody reads it any more
          || committed.table(old.id()).isEmpty()) {
        continue;
      }
      for (IndexDescriptor index : old.publicIndexes()) {
        if (table.findIndex(index.id()).isEmpty()) {
          String name = RETIRED + index.id() + "........";
          table = table.withIndex(index.withName(name).withState(SchemaState.WRITE_ONLY));
          SchemaChange.NewIndex dropped = new SchemaChange.NewIndex(old.id(), index.id());
          work.add(new SchemaWork.RetireIndex(dropped, sql));
          result = result.with(table);
        }
      }
    }
    return result;
  }

  /** Whether an index that is not public is on its way out. */
  static boolean isRetired(IndexDescriptor index) {
    return index.name().startsWith(RETIRED);
  }

  private static CatalogSnapshot withState(
      CatalogSnapshot catalog, SchemaChange.NewIndex index, SchemaState state) {
    TableDescriptor table = catalog.table(index.tableId()).orElseThrow();
    IndexDescriptor descriptor = table.findIndex(index.indexId()).orElseThrow();
    return catalog.with(
        table.withIndex(descriptor.withState(state)).withVersion(table.version() + 1));
  }
}
