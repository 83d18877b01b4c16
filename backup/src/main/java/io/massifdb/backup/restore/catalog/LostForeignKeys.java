package io.massifdb.backup.restore.catalog;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.collect.Each;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Finds the foreign keys that applied to restored tables but belong to tables that are not
/// restored. A restore from a backup changes no existing table, so it lists each key for the user
/// to add. One from the history adds the keys that DROP ... CASCADE removed.
public final class LostForeignKeys {
  private LostForeignKeys() {}

  /// A foreign key and its table, with the ids of the source.
  public record Lost(TableDescriptor table, ForeignKey key) {
    public String describe(CatalogSnapshot source) {
      return LostForeignKeys.describe(table, key, source);
    }

    /// The existing table that stands for this one, and the key over its columns and the restored
    /// table. Empty if the table or a column is gone.
    ///
    /// @param target the catalog with the restored tables
    public Optional<Lost> boundTo(
        Selection selection, IdMap ids, CatalogSnapshot target, long oid) {
      if (selection.chosen().table(key.referencedTableId()).isEmpty()
          || !(LiveObjects.counterpart(
                      table, selection.source(), ids.id(table.databaseId()), target, true)
                  .orElse(null)
              instanceof TableDescriptor present)) {
        return Optional.empty();
      }
      Function<Integer, Optional<ColumnDescriptor>> column =
          id -> LiveObjects.column(table.column(id), table, present, ids);
      if (Each.any(key.columnIds(), id -> column.apply(id).isEmpty())) {
        return Optional.empty();
      }
      ForeignKey moved = key.withColumns(id -> column.apply(id).orElseThrow().id(), id -> id);
      return Optional.of(
          new Lost(
              present, moved.withOid(oid).withReferencedTable(ids.id(key.referencedTableId()))));
    }
  }

  public static List<String> remarks(Selection selection) {
    return Each.map(
        of(selection),
        it -> it.describe(selection.source()) + " is left out: its table is not restored");
  }

  public static List<Lost> of(Selection selection) {
    CatalogSnapshot source = selection.source();
    // The keys of a partitioned table, and those that refer to it, apply to its partitions.
    Set<Long> guarded = new HashSet<>();
    for (TableDescriptor table : selection.storedTables()) {
      PartitionTree.lineage(source, source.table(table.id()).orElseThrow())
          .forEach(it -> guarded.add(it.id()));
    }
    List<Lost> lost = new ArrayList<>();
    for (Relation relation : source.relations()) {
      if (relation instanceof TableDescriptor table
          && selection.chosen().table(table.id()).isEmpty()) {
        for (ForeignKey key : table.foreignKeys()) {
          if (guarded.contains(table.id()) || guarded.contains(key.referencedTableId())) {
            lost.add(new Lost(table, key));
          }
        }
      }
    }
    return lost;
  }

  private static String describe(TableDescriptor table, ForeignKey key, CatalogSnapshot source) {
    TableDescriptor target = source.table(key.referencedTableId()).orElseThrow();
    return "foreign key \"%s\" from %s (%s) to %s (%s)%s%s"
        .formatted(
            key.name(),
            Selection.describe(table, source),
            columns(table, key.columnIds()),
            Selection.describe(target, source),
            columns(target, key.referencedColumnIds()),
            action("UPDATE", key.onUpdate()),
            action("DELETE", key.onDelete()));
  }

  private static String columns(TableDescriptor table, List<Integer> ids) {
    return String.join(", ", Each.map(ids, id -> table.column(id).name()));
  }

  private static String action(String event, ForeignKey.Action action) {
    return action == ForeignKey.Action.NO_ACTION
        ? ""
        : " ON " + event + " " + action.name().replace('_', ' ');
  }
}
