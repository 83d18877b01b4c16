package io.massifdb.systemcatalog.cluster;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.PredefinedRole;
import io.massifdb.catalog.descriptor.RowTtl;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.systemcatalog.activity.ShownStatements;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.TtlStatus;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// `massif_internal.massif_row_ttl`: the tables of all databases whose rows expire. A role sees the
/// tables that it owns, and a member of `pg_read_all_stats` sees all.
public final class MassifRowTtl extends ListedTable {
  public MassifRowTtl() {
    super(SystemSchemas.MASSIF_INTERNAL, "massif_row_ttl");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    Rights rights = database.context().rights();
    CatalogSnapshot catalog = database.catalog();
    for (TtlStatus status : database.state().ttls()) {
      TableDescriptor table = catalog.table(status.tableId()).orElse(null);
      RowTtl ttl = table == null ? null : table.ttl();
      if (table == null || ttl == null) {
        continue;
      }
      boolean owns = rights.isUnrestricted() || rights.ownsRelation(table);
      if (!owns && !rights.has(PredefinedRole.READ_ALL_STATS)) {
        continue;
      }
      Long next = status.nextRunMillis();
      Long lag = status.lagMillis();
      RowSet.Row row =
          rows.add()
              .set("table_id", table.id())
              .set("database_name", catalog.database(table.databaseId()).orElseThrow().name())
              .set(
                  "table_name",
                  catalog.schema(table.schemaId()).orElseThrow().name() + "." + table.name())
              .set("state", status.state().text())
              .set("cron", ttl.cron())
              .set("next_run", next == null ? null : (Object) (next * 1000))
              .set("lag_seconds", lag == null ? null : (Object) (lag / 1000.0))
              .set("job_id", status.jobId());
      TtlStatus.LastJob last = status.last();
      if (last != null) {
        row.set("last_job_id", last.id())
            .set("last_status", last.status())
            .set("last_finished", last.finishedMillis() * 1000)
            .set("rows_deleted", last.rowsDeleted())
            .set("rows_left", last.rowsLeft())
            // An error can hold values of the table.
            .set("error", owns || last.error() == null ? last.error() : ShownStatements.HIDDEN);
      }
    }
  }
}
