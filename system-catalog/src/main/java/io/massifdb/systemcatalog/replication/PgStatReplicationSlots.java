package io.massifdb.systemcatalog.replication;

import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// `pg_catalog.pg_stat_replication_slots`: a row for each slot. MassifDB does not count what a slot
/// has decoded, so the figures are NULL.
public final class PgStatReplicationSlots extends ListedTable {
  public PgStatReplicationSlots() {
    super("pg_stat_replication_slots");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    database.state().slots().forEach(slot -> rows.add().set("slot_name", slot.name()));
  }
}
