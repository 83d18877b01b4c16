package io.massifdb.systemcatalog.activity;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.Activity;
import io.massifdb.systemcatalog.state.LockTarget;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// `pg_catalog.pg_locks`: the locks of all nodes. Every role sees all of them, as in PostgreSQL.
/// Rows have no physical place, so `page` and `tuple` are NULL.
public final class PgLocks extends ListedTable {
  private static final long LOW_HALF = 0xFFFF_FFFFL;

  public PgLocks() {
    super("pg_locks");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (Activity.LockStatus lock : database.state().activity().locks(name())) {
      RowSet.Row row =
          rows.add()
              .set("locktype", lock.target().type())
              .set("virtualtransaction", lock.virtualTransaction())
              .set("pid", lock.pid())
              .set("mode", lock.mode())
              .set("granted", lock.waitMicros() == null)
              .set("fastpath", false)
              .set("waitstart", lock.waitMicros());
      switch (lock.target()) {
        case LockTarget.OnRelation(long id) -> setRelation(row, id, database);
        case LockTarget.OnRow on -> setRelation(row, on.tableId(), database);
        case LockTarget.OnTransaction(long xid) -> row.set("transactionid", xid);
        case LockTarget.OnVirtualTransaction(String name) -> row.set("virtualxid", name);
        case LockTarget.Advisory(long databaseId, boolean pair, long number) ->
            row.set("database", databaseId)
                .set("classid", number >>> 32)
                .set("objid", number & LOW_HALF)
                .set("objsubid", pair ? 2 : 1);
      }
    }
  }

  /// The database is NULL for a table that another transaction is still creating.
  private static void setRelation(RowSet.Row row, long id, DatabaseView database) {
    row.set("relation", id)
        .set(
            "database", database.catalog().table(id).map(TableDescriptor::databaseId).orElse(null));
  }
}
