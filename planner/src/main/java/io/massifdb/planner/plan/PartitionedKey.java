package io.massifdb.planner.plan;

import com.google.common.base.Suppliers;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.catalog.partition.PartitionScheme;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A unique key of a table in a partition tree. Its entries are stored in the indexes of the
/// leaves.
public final class PartitionedKey {
  private final TableDescriptor table;
  private final Supplier<TableLayout> layout;
  private final int indexId;

  /// The positions of the partition key's columns within the unique key.
  private final List<Integer> places;

  /// By their numbers in the scheme.
  private final IntFunction<PartitionedKey> partitions;

  /// Looks up all partitions at once, as a plan must, which depends on each of them.
  ///
  /// @param index must exist in every partition
  public PartitionedKey(CatalogSnapshot catalog, TableDescriptor table, IndexDescriptor index) {
    this(
        table,
        index,
        Each.map(
                PartitionTree.children(catalog, table),
                child -> new PartitionedKey(catalog, child, part(child, index)))
            ::get);
  }

  private PartitionedKey(
      TableDescriptor table, IndexDescriptor index, IntFunction<PartitionedKey> partitions) {
    this.table = table;
    this.layout = Suppliers.memoize(() -> TableLayout.of(table, ""));
    this.indexId = index.id();
    this.places = Each.map(table.partitioning().keyColumnIds(), index.columnIds()::indexOf);
    this.partitions = partitions;
  }

  /// Returns a key for one statement, which looks up only the partitions that its values reach.
  /// Confined to one thread.
  public static PartitionedKey lazy(
      CatalogSnapshot catalog, TableDescriptor table, IndexDescriptor index) {
    Map<Integer, PartitionedKey> reached = new HashMap<>();
    return new PartitionedKey(
        table,
        index,
        number ->
            reached.computeIfAbsent(
                number,
                _ -> {
                  long id = table.partitioning().partitions().get(number).tableId();
                  TableDescriptor child = catalog.table(id).orElseThrow();
                  return lazy(catalog, child, part(child, index));
                }));
  }

  private static IndexDescriptor part(TableDescriptor partition, IndexDescriptor ofParent) {
    return PartitionTree.part(partition, ofParent.oid()).orElseThrow();
  }

  /// Returns the key that the entry would have. If no partition accepts the values, the key is in
  /// an index without entries.
  public Key keyOf(List<? extends @Nullable Object> values) {
    return leafOf(values).index().keyOf(values);
  }

  /// Returns the key of the row to which the entry for these values belongs.
  Key rowKeyOf(List<? extends @Nullable Object> values, KeyValue entry) {
    PartitionedKey leaf = leafOf(values);
    return leaf.layout.get().rowKeyOf(leaf.index(), entry);
  }

  private IndexLayout index() {
    return layout.get().index(indexId);
  }

  /// Returns the id of the table that [#keyOf] chooses.
  public long tableOf(List<? extends @Nullable Object> values) {
    return leafOf(values).table.id();
  }

  private PartitionedKey leafOf(List<? extends @Nullable Object> values) {
    int partition =
        table.isPartitioned()
            ? PartitionScheme.of(table).route(places.stream().map(values::get).toArray())
            : PartitionScheme.NONE;
    return partition == PartitionScheme.NONE ? this : partitions.apply(partition).leafOf(values);
  }
}
