package io.massifdb.catalog.partition;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Inheritance;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.collect.Each;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Navigates the tables that inherit from each other. A table may have several parents, and is
/// never also partitioned or a partition.
public final class InheritanceTree {
  private InheritanceTree() {}

  public static List<TableDescriptor> parents(CatalogSnapshot catalog, TableDescriptor table) {
    return tables(catalog, table.inheritance().parentIds());
  }

  public static List<TableDescriptor> children(CatalogSnapshot catalog, TableDescriptor table) {
    return tables(catalog, table.inheritance().childIds());
  }

  private static List<TableDescriptor> tables(CatalogSnapshot catalog, List<Long> ids) {
    return ids.stream().flatMap(id -> catalog.table(id).stream()).toList();
  }

  /// The table, then all that inherit from it, level by level and each once.
  public static List<TableDescriptor> subtree(CatalogSnapshot catalog, TableDescriptor table) {
    List<TableDescriptor> found = new ArrayList<>(List.of(table));
    Set<Long> seen = new HashSet<>();
    for (int i = 0; i < found.size(); i++) {
      found.addAll(Each.filter(children(catalog, found.get(i)), it -> seen.add(it.id())));
    }
    return found;
  }

  /// Like [#subtree], but each table comes after all its parents.
  public static List<TableDescriptor> parentsFirst(CatalogSnapshot catalog, TableDescriptor table) {
    Map<Long, Integer> waiting = new HashMap<>();
    for (TableDescriptor each : subtree(catalog, table)) {
      each.inheritance().childIds().forEach(id -> waiting.merge(id, 1, Integer::sum));
    }
    List<TableDescriptor> found = new ArrayList<>(List.of(table));
    for (int i = 0; i < found.size(); i++) {
      found.addAll(
          Each.filter(
              children(catalog, found.get(i)),
              it -> waiting.merge(it.id(), -1, Integer::sum) == 0));
    }
    return found;
  }

  /// The parents from which the table has the column.
  public static List<TableDescriptor> columnSources(
      CatalogSnapshot catalog, TableDescriptor table, String column) {
    return Each.filter(parents(catalog, table), it -> column(it, column).isPresent());
  }

  public static List<TableDescriptor> checkSources(
      CatalogSnapshot catalog, TableDescriptor table, String check) {
    return Each.filter(parents(catalog, table), it -> handsDownCheck(it, check));
  }

  public static List<TableDescriptor> notNullSources(
      CatalogSnapshot catalog, TableDescriptor table, String column) {
    return Each.filter(parents(catalog, table), it -> handsDownNotNull(it, column));
  }

  public static boolean handsDownCheck(TableDescriptor table, String check) {
    return Each.any(table.checks(), it -> it.name().equals(check) && !it.noInherit());
  }

  public static boolean handsDownNotNull(TableDescriptor table, String column) {
    return column(table, column)
        .map(ColumnDescriptor::notNull)
        .filter(it -> !it.noInherit())
        .isPresent();
  }

  /// The user's column of this name.
  public static Optional<ColumnDescriptor> column(TableDescriptor table, String name) {
    return table.column(name).filter(it -> !it.hidden());
  }

  /// Makes the table's own what no parent hands down any more, and forgets what it has lost.
  public static TableDescriptor withOrphansAdopted(CatalogSnapshot catalog, TableDescriptor table) {
    return table.inheriting(it ->
        new Inheritance(
            it.parentIds(),
            it.childIds(),
            Set.copyOf(
                Each.filter(it.columns(), name -> !columnSources(catalog, table, name).isEmpty())),
            Set.copyOf(
                Each.filter(it.checks(), name -> !checkSources(catalog, table, name).isEmpty())),
            Set.copyOf(
                Each.filter(
                    it.notNulls(), name -> !notNullSources(catalog, table, name).isEmpty()))));
  }

  /// Adds a child to the parent's list, or removes it.
  public static CatalogSnapshot listing(
      CatalogSnapshot catalog, TableDescriptor parent, long childId, boolean listed) {
    List<Long> ids =
        new ArrayList<>(Each.filter(parent.inheritance().childIds(), id -> id != childId));
    if (listed) {
      ids.add(childId);
    }
    return catalog.with(
        parent.inheriting(it -> it.withChildren(ids)).withVersion(parent.version() + 1));
  }
}
