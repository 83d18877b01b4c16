package io.massifdb.sqlengine.statement.ttl;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.catalog.name.KeyComparison;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.txnlayer.ReadSpec;
import io.massifdb.txnlayer.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Finds the rows of a table that the rows of one of its leaves refer to. Deleting a row may be
/// what frees its parent, so a job that tries the parents next gets through a chain in any order of
/// keys and partitions.
final class ParentRows {
  /// A leaf in which the parents by one foreign key may lie.
  ///
  /// @param ordinals those of the referring columns, in the order of the index's keys
  private record Link(long leafId, TableLayout layout, IndexLayout index, List<Integer> ordinals) {}

  private final TableLayout children;
  private final List<Link> links = new ArrayList<>();

  /// @param table the one by whose TTL the leaf's rows expire
  ParentRows(TableDescriptor table, TableDescriptor leaf, CatalogSnapshot catalog) {
    this.children = TableLayout.of(leaf, "");
    for (ForeignKey key : PartitionTree.foreignKeys(catalog, leaf)) {
      TableDescriptor parent = catalog.table(key.referencedTableId()).orElseThrow();
      for (TableDescriptor part : PartitionTree.leaves(catalog, parent)) {
        if (PartitionTree.ttlHolder(catalog, part)
            .filter(it -> it.id() == table.id())
            .isPresent()) {
          link(leaf, key, parent, part).ifPresent(links::add);
        }
      }
    }
  }

  /// @param part a leaf of `parent`
  private static Optional<Link> link(
      TableDescriptor leaf, ForeignKey key, TableDescriptor parent, TableDescriptor part) {
    Map<Integer, Integer> referring = new TreeMap<>();
    for (int i = 0; i < key.columnIds().size(); i++) {
      ColumnDescriptor own = leaf.column(key.columnIds().get(i));
      ColumnDescriptor referenced =
          part.column(parent.column(key.referencedColumnIds().get(i)).name()).orElseThrow();
      if (KeyComparison.areAlike(own.type(), referenced.type())
          || (own.type().kind().isInteger() && referenced.type().kind().isInteger())) {
        referring.put(part.ordinal(referenced.id()), leaf.ordinal(own.id()));
      }
    }
    TableLayout layout = TableLayout.of(part, "");
    return layout.indexes().stream()
        .filter(it -> it.referable() && it.state().isPublic())
        .filter(it -> referring.keySet().containsAll(it.keyOrdinals()))
        .findFirst()
        .map(it ->
            new Link(
                part.id(),
                layout,
                it,
                Each.map(it.keyOrdinals(), at -> requireNonNull(referring.get(at)))));
  }

  /// Returns the primary key of each parent of the rows, with the id of its leaf.
  SortedMap<Key, Long> of(List<KeyValue> rows, Transaction open) {
    SortedMap<Key, Link> entries = new TreeMap<>();
    for (KeyValue row : rows) {
      @Nullable Object[] columns =
          decoded(children, children.primary(), row.key(), requireNonNull(row.value()));
      for (Link link : links) {
        List<@Nullable Object> values = new ArrayList<>();
        link.ordinals().forEach(ordinal -> values.add(columns[ordinal]));
        if (!values.contains(null)) {
          entries.put(link.index().keyOf(values), link);
        }
      }
    }
    List<Key> keys = List.copyOf(entries.keySet());
    List<byte @Nullable []> values =
        keys.isEmpty() ? List.of() : open.reads().read(keys, ReadSpec.PLAIN).values();
    SortedMap<Key, Long> parents = new TreeMap<>();
    for (int i = 0; i < keys.size(); i++) {
      Link link = requireNonNull(entries.get(keys.get(i)));
      byte[] value = values.get(i);
      if (value != null) {
        TableLayout layout = link.layout();
        parents.put(
            layout.primary().key(decoded(layout, link.index(), keys.get(i), value)), link.leafId());
      }
    }
    return parents;
  }

  private static @Nullable Object[] decoded(
      TableLayout layout, IndexLayout index, Key key, byte[] value) {
    @Nullable Object[] row = new @Nullable Object[layout.columns().size()];
    index.decode(key.bytes(), value, row);
    return row;
  }
}
