package io.massifdb.systemcatalog.cluster;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.KeyNames;
import io.massifdb.systemcatalog.state.RangeActivity;
import io.massifdb.systemcatalog.state.SystemState.RangeStatus;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.Comparator;
import java.util.List;

/// `massif_internal.massif_hot_ranges`: the ranges that have load, the busiest first.
public final class MassifHotRanges extends ListedTable {
  public MassifHotRanges() {
    super(SystemSchemas.MASSIF_INTERNAL, "massif_hot_ranges");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    KeyNames names = new KeyNames(database.context().rights(), database.state().values());
    List<RangeStatus> busy =
        database.state().ranges().stream()
            .filter(range -> requests(range) > 0)
            .sorted(Comparator.comparingDouble(MassifHotRanges::requests).reversed())
            .toList();
    for (RangeStatus range : busy) {
      RangeActivity load = requireNonNull(range.activity());
      RowSet.Row row =
          rows.add()
              .set("range_id", range.rangeId())
              .set("leaseholder", range.leaseholder())
              .set("requests_per_second", load.requests())
              .set("reads_per_second", load.reads())
              .set("writes_per_second", load.writes())
              .set("size_bytes", range.sizeBytes() < 0 ? null : range.sizeBytes());
      KeySpan span = range.span();
      Key key = load.busyKey();
      TableDescriptor table = names.mainTable(span, key);
      if (table != null) {
        IndexDescriptor index = KeyNames.mainIndex(span, table, key);
        row.set("database_name", names.database(table))
            .set("table_name", names.name(table))
            .set("index_name", table.shownName(index))
            .set("start_key", names.values(table, index, span.start()))
            .set("end_key", names.values(table, index, span.end()))
            .set(
                "hot_key",
                key != null && load.mostlyOneKey() ? names.values(table, index, key) : null);
      }
    }
  }

  private static double requests(RangeStatus range) {
    RangeActivity load = range.activity();
    return load == null ? 0 : load.requests();
  }
}
