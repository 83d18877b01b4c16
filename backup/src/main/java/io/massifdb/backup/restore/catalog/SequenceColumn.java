package io.massifdb.backup.restore.catalog;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.TypeKind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// A column that takes its values from a sequence, in a table that stores rows.
///
/// @param owned whether the column, or that of an ancestor, owns the sequence
public record SequenceColumn(TableDescriptor table, ColumnDescriptor column, boolean owned) {
  /// The columns of these tables by the ids of their sequences.
  public static Map<Long, List<SequenceColumn>> bySequence(
      List<TableDescriptor> tables, CatalogSnapshot catalog) {
    Map<Long, List<SequenceColumn>> found = new HashMap<>();
    for (TableDescriptor table : Each.filter(tables, it -> !it.isPartitioned())) {
      List<TableDescriptor> lineage = PartitionTree.lineage(catalog, table);
      for (ColumnDescriptor column : table.publicColumns()) {
        // A row that is inserted through an ancestor gets that ancestor's default.
        Map<Long, Boolean> sequences = new TreeMap<>();
        for (TableDescriptor holder : lineage) {
          holder
              .column(column.name())
              .ifPresent(it -> addSequences(holder, it, catalog, sequences));
        }
        sequences.forEach((id, owned) ->
            found
                .computeIfAbsent(id, _ -> new ArrayList<>())
                .add(new SequenceColumn(table, column, owned)));
      }
    }
    return found;
  }

  private static void addSequences(
      TableDescriptor table,
      ColumnDescriptor column,
      CatalogSnapshot catalog,
      Map<Long, Boolean> into) {
    catalog.ownedSequences(table.id(), column.id()).forEach(it -> into.put(it.id(), true));
    Deque<Definition> open = new ArrayDeque<>();
    if (column.defaultSql() != null) {
      open.add(Definition.of(table, column.id()));
    } else if (catalog.relation(column.type().catalogOid()).orElse(null)
        instanceof TypeDescriptor type) {
      Optional.ofNullable(Definition.defaultOf(type)).ifPresent(open::add);
    }
    Set<Long> seen = new HashSet<>();
    while (!open.isEmpty()) {
      for (StoredText.Reference reference : open.remove().references()) {
        Relation used = catalog.relation(reference.objectId()).orElse(null);
        if (used instanceof SequenceDescriptor) {
          into.putIfAbsent(used.id(), false);
        } else if (used instanceof RoutineDescriptor && seen.add(used.id())) {
          open.addAll(Definition.of(used));
        }
      }
    }
  }

  /// Whether its values can be compared with a position of the sequence.
  public boolean holdsNumbers() {
    return column.type().kind().isInteger() || column.type().kind() == TypeKind.NUMERIC;
  }
}
