package io.massifdb.systemcatalog.statistics;

import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.Counter;
import io.massifdb.systemcatalog.state.Counts;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// `pg_stat_database`.
final class PgStatDatabase extends ListedTable {
  PgStatDatabase() {
    super("pg_stat_database");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    Counts counts = database.state().statistics().databases(name());
    // PostgreSQL's row for the catalogs that all databases share.
    rows.add().set("datid", 0).set("numbackends", 0);
    for (DatabaseDescriptor each : database.catalog().databases()) {
      long oid = each.id();
      rows.add()
          .set("datid", oid)
          .set("datname", each.name())
          .set("numbackends", counts.get(oid, Counter.OPEN_SESSIONS))
          .set("xact_commit", counts.get(oid, Counter.COMMITS))
          .set("xact_rollback", counts.get(oid, Counter.ROLLBACKS))
          .set("tup_returned", counts.get(oid, Counter.READ))
          .set("tup_fetched", counts.get(oid, Counter.FETCHED))
          .set("tup_inserted", counts.get(oid, Counter.INSERTED))
          .set("tup_updated", counts.get(oid, Counter.UPDATED))
          .set("tup_deleted", counts.get(oid, Counter.DELETED))
          .set("temp_files", counts.get(oid, Counter.TEMPORARY_FILES))
          .set("temp_bytes", counts.get(oid, Counter.TEMPORARY_BYTES))
          .set("deadlocks", counts.get(oid, Counter.DEADLOCKS))
          .set("session_time", counts.get(oid, Counter.SESSION_MICROS) / 1e3)
          .set("active_time", counts.get(oid, Counter.ACTIVE_MICROS) / 1e3)
          .set(
              "idle_in_transaction_time", counts.get(oid, Counter.IDLE_IN_TRANSACTION_MICROS) / 1e3)
          .set("sessions", counts.get(oid, Counter.SESSIONS))
          .set("sessions_killed", counts.get(oid, Counter.KILLED_SESSIONS))
          .set("stats_reset", counts.moment(oid, Counter.LAST_RESET));
    }
  }
}
