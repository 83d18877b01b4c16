package io.massifdb.systemcatalog.activity;

import io.massifdb.kvapi.admission.WaitEvent;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// `pg_catalog.pg_wait_events`: the events that `pg_stat_activity` can show.
public final class PgWaitEvents extends ListedTable {
  public PgWaitEvents() {
    super("pg_wait_events");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    add(rows, "Client", "ClientRead", "the client");
    add(rows, "Lock", "advisory", "an advisory lock");
    add(rows, "Lock", "relation", "a table lock or a schema change");
    add(rows, "Lock", "transactionid", "a row that another transaction has locked");
    add(rows, "Lock", "virtualxid", "older transactions, or other DDL on the same object");
    for (WaitEvent event : WaitEvent.values()) {
      add(rows, event.type(), event.event(), awaited(event));
    }
  }

  private static String awaited(WaitEvent event) {
    return switch (event) {
      case ADMISSION -> "a processor of a busy node";
      case ORACLE -> "a timestamp";
      case RANGE_WRITE -> "a range to write";
      case RANGE_READ -> "a range to read";
      case SCHEMA_CHANGE -> "all nodes to learn of a schema change";
      case RETRY_BACKOFF -> "the next attempt of a statement";
      case SLEEP -> "the end of pg_sleep";
    };
  }

  private static void add(RowSet rows, String type, String name, String awaited) {
    rows.add().set("type", type).set("name", name).set("description", "Waiting for " + awaited);
  }
}
