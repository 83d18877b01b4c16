package io.massifdb.backup.restore.catalog;

import io.massifdb.backup.manifest.BackupContents;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Tenancy;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.partition.TenantGroups;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.GroupKeys;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// Gives restored partitions the tenant groups of the database that receives them. With their old
/// numbers a clone would lie in the ranges of its original.
///
/// The groups are chosen once, before any row is ingested, and the job's [IdMap] keeps them. So the
/// descriptors that are published always name the keys that were written.
public final class RestoredGroups {
  private final CatalogSnapshot target;

  /// By database and name, a member of each set, which decides what else fits.
  private final Map<Long, SortedMap<String, List<TableDescriptor>>> sets = new HashMap<>();

  private RestoredGroups(CatalogSnapshot target) {
    this.target = target;
  }

  /// Returns the ids with the groups that follow from them. A table that does not fit the set of
  /// that name in the target gets none.
  public static IdMap assigned(Selection selection, IdMap ids, CatalogSnapshot target) {
    List<TableDescriptor> roots = Each.filter(selection.storedTables(), RestoredGroups::isRoot);
    if (roots.isEmpty()) {
      return ids;
    }
    CatalogSnapshot restored = Restoration.withOldGroups(selection, ids, target).catalog();
    RestoredGroups present = new RestoredGroups(target);
    Map<Long, Long> groups = new TreeMap<>();
    for (TableDescriptor root : roots) {
      if (present.admit(copy(root, ids, restored))) {
        for (TableDescriptor old : PartitionTree.subtree(selection.chosen(), root)) {
          groups.put(
              old.id(), TenantGroups.wantedNumber(restored::table, copy(old, ids, restored)));
        }
      }
    }
    return ids.withGroups(groups);
  }

  /// Puts the restored tables into the groups that the ids have for them.
  ///
  /// @throws SqlException 42P17 if a set that a table does not fit has appeared since then
  static Restoration applied(
      Restoration restoration, Selection selection, IdMap ids, CatalogSnapshot target) {
    CatalogSnapshot catalog = restoration.catalog();
    List<String> remarks = new ArrayList<>(restoration.remarks());
    RestoredGroups present = new RestoredGroups(target);
    for (TableDescriptor old : selection.storedTables()) {
      Long group = ids.groups().get(old.id());
      if (group == null && !BackupContents.isGrouped(old)) {
        continue;
      }
      TableDescriptor table = copy(old, ids, catalog);
      Tenancy tenancy = table.tenancy().withGroupNumber(group == null ? GroupKeys.NONE : group);
      if (isRoot(old) && group == null) {
        remarks.add(
            "%s is restored without tenant_group: %s"
                .formatted(Selection.describe(old, selection.source()), misfit(old)));
        tenancy = tenancy.withGroupName("");
      } else if (isRoot(old) && !present.admit(table)) {
        throw new SqlException(SqlState.INVALID_OBJECT_DEFINITION, misfit(old))
            .withDetail("They joined it during the restore.")
            .withHint("Run the restore again.");
      }
      catalog = catalog.with(table.withTenancy(tenancy));
    }
    return new Restoration(catalog, remarks);
  }

  private static String misfit(TableDescriptor root) {
    return "the tables of tenant group \"%s\" are partitioned otherwise than \"%s\""
        .formatted(root.tenancy().groupName(), root.name());
  }

  /// Adds a restored root to its set. Returns false if it does not fit.
  private boolean admit(TableDescriptor root) {
    List<TableDescriptor> members =
        sets.computeIfAbsent(root.databaseId(), id -> TenantGroups.sets(target, id))
            .computeIfAbsent(root.tenancy().groupName(), _ -> new ArrayList<>(List.of(root)));
    return TenantGroups.fits(root, members.getFirst());
  }

  private static boolean isRoot(TableDescriptor table) {
    return !table.tenancy().groupName().isEmpty();
  }

  private static TableDescriptor copy(TableDescriptor old, IdMap ids, CatalogSnapshot restored) {
    return restored.table(ids.id(old.id())).orElseThrow();
  }
}
