package io.massifdb.systemcatalog.activity;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.Activity;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// `massif_internal.massif_contention`: recent waits for locks, conflicts and retries of all nodes.
public final class MassifContention extends ListedTable {
  public MassifContention() {
    super(SystemSchemas.MASSIF_INTERNAL, "massif_contention");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    Rights rights = database.context().rights();
    for (Activity.ContentionEvent event : database.state().activity().contention(name())) {
      Activity.Party other = event.other();
      TargetName.of(event.target(), rights, database.state().values())
          .addTo(rows)
          .set("occurred_at", event.atMicros())
          .set("kind", event.kind())
          .set("retried", event.retried())
          .set("wait_ms", event.waitNanos() / 1e6)
          .set("node_id", event.nodeId())
          .set("pid", event.party().pid())
          .set("query", ShownStatements.of(event.party(), rights))
          .set("blocking_pid", other == null ? null : other.pid())
          .set("blocking_query", ShownStatements.of(other, rights));
    }
  }
}
