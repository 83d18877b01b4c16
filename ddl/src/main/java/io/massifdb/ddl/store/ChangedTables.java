package io.massifdb.ddl.store;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.definition.TypeUses;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Finds the tables that differ between two versions of the catalog.
public final class ChangedTables {
  private ChangedTables() {}

  /// Returns the tables that must not be used under both versions at once: their columns,
  /// constraints or storage differ, or a new foreign key refers to them.
  private static Set<Long> incompatible(CatalogSnapshot before, CatalogSnapshot after) {
    Set<Long> tables = new TreeSet<>();
    for (TableDescriptor table : after.tablesChangedSince(before)) {
      if (isStored(table)) {
        Optional<TableDescriptor> old = before.table(table.id());
        if (old.isPresent() && !old.get().isShapedAs(table)) {
          tables.add(table.id());
        }
        for (ForeignKey key : table.foreignKeys()) {
          boolean known = old.filter(it -> it.foreignKeys().contains(key)).isPresent();
          if (!known && before.table(key.referencedTableId()).isPresent()) {
            tables.add(key.referencedTableId());
          }
        }
      }
    }
    return tables;
  }

  /// Returns the changed, renamed and dropped tables.
  public static Set<Long> of(CatalogSnapshot before, CatalogSnapshot after) {
    Set<Long> tables = new TreeSet<>();
    for (DescriptorChange change : after.changesSince(before)) {
      if (change.before() instanceof TableDescriptor old
          && isStored(old)
          && !after.table(old.id()).filter(it -> isSame(old, it)).isPresent()) {
        tables.add(old.id());
      }
    }
    tables.addAll(incompatible(before, after));
    return tables;
  }

  private static boolean isStored(TableDescriptor table) {
    return !table.isView();
  }

  /// Whether a transaction that uses one of the two versions can go on with the other.
  public static boolean isSame(TableDescriptor old, TableDescriptor table) {
    return old.isStoredAs(table)
        && old.name().equals(table.name())
        && old.schemaId() == table.schemaId();
  }

  /// Whether the two versions store their rows in the same index and format.
  public static boolean hasSameRows(TableDescriptor old, TableDescriptor table) {
    return old.primary().id() == table.primary().id()
        && TypeUses.areAlike(old.publicColumns(), table.publicColumns());
  }
}
