package io.massifdb.systemcatalog.replication;

import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.expression.value.Lsns;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.SlotStatus;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// `pg_catalog.pg_replication_slots`: the slots of the cluster.
public final class PgReplicationSlots extends ListedTable {
  public PgReplicationSlots() {
    super("pg_replication_slots");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (SlotStatus slot : database.state().slots()) {
      rows.add()
          .set("slot_name", slot.name())
          .set("plugin", "pgoutput")
          .set("slot_type", "logical")
          .set("datoid", slot.databaseId())
          .set(
              "database",
              database
                  .catalog()
                  .database(slot.databaseId())
                  .map(DatabaseDescriptor::name)
                  .orElse(null))
          .set("temporary", slot.temporary())
          .set("active", slot.processId() != 0)
          .set("active_pid", slot.processId() == 0 ? null : slot.processId())
          .set("restart_lsn", slot.lost() ? null : Lsns.datum(slot.restartLsn()))
          .set("confirmed_flush_lsn", Lsns.datum(slot.confirmedLsn()))
          .set("wal_status", slot.lost() ? "lost" : "reserved")
          .set("two_phase", false)
          .set("conflicting", false)
          .set("invalidation_reason", slot.lost() ? "wal_removed" : null)
          .set("failover", false)
          .set("synced", false);
    }
  }
}
