package io.massifdb.systemcatalog.cluster;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.PredefinedRole;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.HoldStatus;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.ArrayList;
import java.util.List;

/// `massif_internal.massif_history_holds`: what keeps old versions from garbage collection. Only
/// superusers and members of `pg_read_all_stats` see rows.
public final class MassifHistoryHolds extends ListedTable {

  public MassifHistoryHolds() {
    super(SystemSchemas.MASSIF_INTERNAL, "massif_history_holds");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    Rights rights = database.context().rights();
    if (!rights.isUnrestricted() && !rights.has(PredefinedRole.READ_ALL_STATS)) {
      return;
    }
    for (HoldStatus hold : database.state().holds()) {
      rows.add()
          .set("name", hold.name())
          .set("owner", hold.owner())
          .set("status", hold.lost() ? "lost" : "held")
          .set("held_from", micros(hold.atMillis()))
          .set("expires", micros(hold.endMillis()))
          .set("tables", ArrayValue.of(SqlType.TEXT, tables(hold, database.catalog())));
    }
  }

  private static long micros(long unixMillis) {
    return unixMillis * 1000;
  }

  /// Returns the names of the existing tables, in any database, that the hold covers.
  private static List<String> tables(HoldStatus hold, CatalogSnapshot catalog) {
    List<String> names = new ArrayList<>();
    for (Relation relation : catalog.relations()) {
      if (relation instanceof TableDescriptor table && !table.isView()) {
        KeySpan keys = table.storageId().span();
        if (hold.spans().stream().anyMatch(keys::overlaps)) {
          names.add(qualified(table, catalog));
        }
      }
    }
    names.sort(null);
    return names;
  }

  private static String qualified(TableDescriptor table, CatalogSnapshot catalog) {
    SchemaDescriptor schema = catalog.schema(table.schemaId()).orElseThrow();
    String database = catalog.database(schema.databaseId()).orElseThrow().name();
    return database + "." + schema.name() + "." + table.name();
  }
}
