package io.massifdb.backup.restore.catalog;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.RowTtl;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.declaration.TtlOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// Pauses the TTLs of restored rows. A user restores rows to keep or examine them, and in a copy of
/// the past most of them may have expired.
public final class RestoredTtls {
  private RestoredTtls() {}

  /// Pauses the TTLs of the tables that the restoration adds to `target`.
  static Restoration ofAdded(Restoration restoration, CatalogSnapshot target) {
    CatalogSnapshot catalog = restoration.catalog();
    List<String> remarks = new ArrayList<>(restoration.remarks());
    for (TableDescriptor table : restoration.catalog().tablesChangedSince(target)) {
      RowTtl ttl = table.ttl();
      if (ttl != null && target.table(table.id()).isEmpty()) {
        catalog = catalog.with(table.withTtl(ttl.paused()));
        remarks.add(TtlOptions.pausedRemark(table, catalog));
      }
    }
    return new Restoration(catalog, remarks);
  }

  /// Pauses the TTLs by which the rows of these existing tables expire.
  public static Restoration over(List<Long> tableIds, CatalogSnapshot target) {
    CatalogSnapshot catalog = target;
    List<String> remarks = new ArrayList<>();
    for (long id : tableIds) {
      for (TableDescriptor table : TtlOptions.runningOver(id, catalog)) {
        RowTtl paused = Objects.requireNonNull(table.ttl()).paused();
        catalog = catalog.with(table.withTtl(paused).withVersion(table.version() + 1));
        remarks.add(TtlOptions.pausedRemark(table, catalog));
      }
    }
    return new Restoration(catalog, remarks);
  }
}
