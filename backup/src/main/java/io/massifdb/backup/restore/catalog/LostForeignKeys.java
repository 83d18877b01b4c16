package io.massifdb.backup.restore.catalog;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.collect.Each;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Finds the foreign keys that applied to restored tables but belong to tables that are not
/// restored. RESTORE changes no existing table, whose current rows may not match the restored ones,
/// so it lists each key for the user to add.
public final class LostForeignKeys {
  private LostForeignKeys() {}

  public static List<String> remarks(Selection selection) {
    CatalogSnapshot source = selection.source();
    // The keys of a partitioned table, and those that refer to it, apply to its partitions.
    Set<Long> guarded = new HashSet<>();
    for (TableDescriptor table : selection.storedTables()) {
      PartitionTree.lineage(source, source.table(table.id()).orElseThrow())
          .forEach(it -> guarded.add(it.id()));
    }
    List<String> remarks = new ArrayList<>();
    for (Relation relation : source.relations()) {
      if (relation instanceof TableDescriptor table
          && selection.chosen().table(table.id()).isEmpty()) {
        for (ForeignKey key : table.foreignKeys()) {
          if (guarded.contains(table.id()) || guarded.contains(key.referencedTableId())) {
            remarks.add(describe(table, key, source));
          }
        }
      }
    }
    return remarks;
  }

  private static String describe(TableDescriptor table, ForeignKey key, CatalogSnapshot source) {
    TableDescriptor target = source.table(key.referencedTableId()).orElseThrow();
    return "foreign key \"%s\" from %s (%s) to %s (%s)%s%s is left out: its table is not restored"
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
