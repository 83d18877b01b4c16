package io.massifdb.changefeed.subscription.apply;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.collect.Each;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// Completes the list of tables in a publisher's truncation.
///
/// The publisher may name only the leaves of a partitioned table. If that table has a foreign key
/// to a truncated one, TRUNCATE must name it too. It is added only if all its leaves are named, so
/// no further row is removed.
final class TruncatedTables {
  private TruncatedTables() {}

  /// The added tables come first, since other sessions lock a table before its partitions.
  static List<TableDescriptor> complete(List<TableDescriptor> named, CatalogSnapshot catalog) {
    Set<Long> emptied = new HashSet<>();
    Deque<TableDescriptor> unvisited = new ArrayDeque<>();
    Consumer<TableDescriptor> empty =
        table -> {
          for (TableDescriptor part : PartitionTree.subtree(catalog, table)) {
            if (emptied.add(part.id())) {
              unvisited.add(part);
            }
          }
        };
    named.forEach(empty);
    List<TableDescriptor> tables = new ArrayList<>();
    while (!unvisited.isEmpty()) {
      for (TableDescriptor parent : PartitionTree.lineage(catalog, unvisited.remove())) {
        for (TableDescriptor child : catalog.referencing(parent.id())) {
          if (!emptied.contains(child.id())
              && Each.any(
                  child.foreignKeys(), it -> it.enforced() && it.referencedTableId() == parent.id())
              && Each.all(PartitionTree.leaves(catalog, child), it -> emptied.contains(it.id()))) {
            tables.add(child);
            empty.accept(child);
          }
        }
      }
    }
    tables.addAll(named);
    return tables;
  }
}
