package io.massifdb.changefeed.subscription.worker;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.changefeed.subscription.store.FormerTable;
import io.massifdb.changefeed.subscription.store.Origin;
import io.massifdb.changefeed.subscription.store.SubscribedTable;
import io.massifdb.changefeed.subscription.store.Subscription;
import io.massifdb.changefeed.subscription.store.SubscriptionStore;
import io.massifdb.expression.collect.Each;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Tells which tables may hold rows that came from a subscription's publisher before. A copy must
/// not simply add to those. It does add to any other table, whose rows are local or come from
/// another publisher.
///
/// @param former the tables that subscriptions to this publisher have left
/// @param followed the tables whose copy the stream has passed
record EarlierCopies(List<FormerTable> former, List<SubscribedTable> followed) {
  static EarlierCopies of(
      Subscription subscription, SubscriptionStore store, CatalogSnapshot catalog) {
    Origin origin = store.origin(subscription.id());
    String source = FormerTable.source(subscription, origin, catalog);
    return new EarlierCopies(
        Each.filter(
            store.formerTables(subscription.databaseId()), it -> it.source().equals(source)),
        Each.filter(store.tables(subscription.id()), it -> it.isReady(origin.lsn())));
  }

  boolean mayBeIn(TableDescriptor table, CatalogSnapshot catalog) {
    List<TableDescriptor> filled = new ArrayList<>();
    for (FormerTable left : former) {
      catalog.table(left.id()).ifPresent(filled::add);
      catalog.table(table.databaseId(), left.schema(), left.name()).ifPresent(filled::add);
    }
    if (Each.any(filled, it -> contains(it, table, catalog) || contains(table, it, catalog))) {
      return true;
    }
    // Nothing records that a table was once a partition, but it would have its parent's columns.
    followed.forEach(it -> catalog.table(it.id()).ifPresent(filled::add));
    return Each.any(
        filled,
        it ->
            it.isPartitioned()
                && !contains(it, table, catalog)
                && columnNames(it).equals(columnNames(table)));
  }

  private static boolean contains(
      TableDescriptor whole, TableDescriptor part, CatalogSnapshot catalog) {
    return Each.any(PartitionTree.lineage(catalog, part), it -> it.id() == whole.id());
  }

  private static Set<String> columnNames(TableDescriptor table) {
    return Set.copyOf(Each.map(table.visibleColumns(), ColumnDescriptor::name));
  }
}
