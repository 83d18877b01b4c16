package io.massifdb.sqlengine.statement.ttl;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.catalog.name.KeyComparison;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.txnlayer.ReadSpec;
import io.massifdb.txnlayer.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Finds the rows of a leaf that other rows of it refer to. Deleting a row may be what frees its
/// parent, so a job that tries the parents next gets through a chain in any order of keys.
final class ParentRows {
  /// @param ordinals those of the referring columns, in the order of the index's keys
  private record Link(IndexLayout index, List<Integer> ordinals) {}

  private final TableLayout layout;
  private final List<Link> links = new ArrayList<>();

  /// @param lineage the ids of the leaf and of the tables whose partition it is
  ParentRows(TableDescriptor leaf, List<Long> lineage, CatalogSnapshot catalog) {
    this.layout = TableLayout.of(leaf, "");
    for (ForeignKey key : leaf.foreignKeys()) {
      if (!lineage.contains(key.referencedTableId())) {
        continue;
      }
      TableDescriptor parent = catalog.table(key.referencedTableId()).orElseThrow();
      Map<Integer, Integer> referring = new TreeMap<>();
      for (int i = 0; i < key.columnIds().size(); i++) {
        ColumnDescriptor own = leaf.column(key.columnIds().get(i));
        ColumnDescriptor referenced =
            leaf.column(parent.column(key.referencedColumnIds().get(i)).name()).orElseThrow();
        if (KeyComparison.areAlike(own.type(), referenced.type())
            || (own.type().kind().isInteger() && referenced.type().kind().isInteger())) {
          referring.put(leaf.ordinal(referenced.id()), leaf.ordinal(own.id()));
        }
      }
      layout.indexes().stream()
          .filter(it -> it.referable() && it.state().isPublic())
          .filter(it -> referring.keySet().containsAll(it.keyOrdinals()))
          .findFirst()
          .map(it ->
              new Link(it, Each.map(it.keyOrdinals(), at -> requireNonNull(referring.get(at)))))
          .ifPresent(links::add);
    }
  }

  /// Returns the keys of the rows' parents, in order. Some of them may not exist.
  List<Key> of(List<KeyValue> rows, Transaction open) {
    SortedSet<Key> parents = new TreeSet<>();
    for (Link link : links) {
      SortedSet<Key> referenced = new TreeSet<>();
      for (KeyValue row : rows) {
        @Nullable Object[] columns =
            decoded(layout.primary(), row.key(), requireNonNull(row.value()));
        List<@Nullable Object> values = new ArrayList<>();
        link.ordinals().forEach(ordinal -> values.add(columns[ordinal]));
        if (!values.contains(null)) {
          referenced.add(link.index().keyOf(values));
        }
      }
      parents.addAll(
          link.index().primary() || referenced.isEmpty()
              ? referenced
              : rowKeys(link.index(), List.copyOf(referenced), open));
    }
    return List.copyOf(parents);
  }

  private List<Key> rowKeys(IndexLayout index, List<Key> entries, Transaction open) {
    List<byte @Nullable []> values = open.reads().read(entries, ReadSpec.PLAIN).values();
    List<Key> keys = new ArrayList<>();
    for (int i = 0; i < entries.size(); i++) {
      byte[] value = values.get(i);
      if (value != null) {
        keys.add(layout.primary().key(decoded(index, entries.get(i), value)));
      }
    }
    return keys;
  }

  private @Nullable Object[] decoded(IndexLayout index, Key key, byte[] value) {
    @Nullable Object[] row = new @Nullable Object[layout.columns().size()];
    index.decode(key.bytes(), value, row);
    return row;
  }
}
