package io.massifdb.ddl.trigger;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableTriggers;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.collect.Each;
import java.util.ArrayList;
import java.util.List;

/// Keeps DISABLE TRIGGER ALL from covering the foreign keys that a table gets afterwards. In
/// PostgreSQL such a key brings its own triggers, which are enabled.
public final class LaterKeys {
  private LaterKeys() {}

  /// Notes the keys that a statement has added, enforced or attached on either side of a table
  /// whose keys are off.
  public static CatalogSnapshot noted(CatalogSnapshot before, CatalogSnapshot after) {
    CatalogSnapshot result = after;
    for (DescriptorChange change : after.changesSince(before)) {
      if (change.after() instanceof TableDescriptor changed) {
        for (TableDescriptor table : PartitionTree.subtree(result, changed)) {
          TableDescriptor old = before.table(table.id()).orElse(null);
          if (old != null && isOff(old) && isOff(table)) {
            result = noted(table, keys(old, before), result);
          }
        }
      }
    }
    return result;
  }

  private static CatalogSnapshot noted(
      TableDescriptor table, List<Long> oldKeys, CatalogSnapshot catalog) {
    TableTriggers triggers = table.triggers();
    List<Long> later =
        Each.filter(
            keys(table, catalog), it -> !oldKeys.contains(it) || triggers.laterKeys().contains(it));
    return later.equals(triggers.laterKeys())
        ? catalog
        : catalog.with(
            table
                .withTriggers(new TableTriggers(triggers.list(), true, later))
                .withVersion(table.version() + 1));
  }

  private static boolean isOff(TableDescriptor table) {
    return table.triggers().foreignKeysDisabled();
  }

  private static List<Long> keys(TableDescriptor table, CatalogSnapshot catalog) {
    List<ForeignKey> all = new ArrayList<>(PartitionTree.foreignKeys(catalog, table));
    for (TableDescriptor whole : PartitionTree.lineage(catalog, table)) {
      for (TableDescriptor child : catalog.referencing(whole.id())) {
        all.addAll(Each.filter(child.foreignKeys(), it -> it.referencedTableId() == whole.id()));
      }
    }
    return all.stream()
        .filter(ForeignKey::enforced)
        .map(ForeignKey::oid)
        .distinct()
        .sorted()
        .toList();
  }
}
