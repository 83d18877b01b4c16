package io.massifdb.systemcatalog.cluster;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.SystemState.RangeStatus;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.HexFormat;
import java.util.TreeSet;
import java.util.function.Predicate;

/// `massif_internal.massif_ranges`: the cluster's ranges and their replicas. A key contains row
/// values, so it is NULL for a role that may not read its table.
public final class MassifRanges extends ListedTable {
  public MassifRanges() {
    super(SystemSchemas.MASSIF_INTERNAL, "massif_ranges");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {

    Predicate<String> visible = visibleKeys(database.context().rights());
    for (RangeStatus range : database.state().ranges()) {
      rows.add()
          .set("range_id", range.rangeId())
          .set("start_key", visible.test(range.startKey()) ? range.startKey() : null)
          .set("end_key", visible.test(range.endKey()) ? range.endKey() : null)
          .set("table_name", range.tableName())
          .set("leaseholder", range.leaseholder())
          .set("replicas", ArrayValue.of(SqlType.INT8, range.replicas()))
          .set("size_bytes", range.sizeBytes() < 0 ? null : range.sizeBytes())
          .set("state", range.state());
    }
  }

  /// A key outside of all tables can be that of a dropped one, so only superusers see it.
  private static Predicate<String> visibleKeys(Rights rights) {
    if (rights.isUnrestricted()) {
      return _ -> true;
    }
    TreeSet<String> prefixes = new TreeSet<>();
    for (Relation relation : rights.catalog().relations()) {
      if (relation instanceof TableDescriptor table
          && rights.may("select", table)
          && !rights.isSubjectToPolicies(table)) {
        prefixes.add(HexFormat.of().formatHex(KeyCodec.tablePrefix(table.storageId())));
      }
    }
    return key -> {
      String prefix = prefixes.floor(key);
      return prefix != null && key.startsWith(prefix);
    };
  }
}
