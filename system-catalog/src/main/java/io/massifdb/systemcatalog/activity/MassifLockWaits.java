package io.massifdb.systemcatalog.activity;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.Activity;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// `massif_internal.massif_lock_waits`: who waits for whom now, and for which row.
public final class MassifLockWaits extends ListedTable {
  public MassifLockWaits() {
    super(SystemSchemas.MASSIF_INTERNAL, "massif_lock_waits");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    Rights rights = database.context().rights();
    for (Activity.LockWait wait : database.state().activity().lockWaits(name())) {
      RowSet.Row row =
          TargetName.of(wait.target(), rights, database.state().values())
              .addTo(rows)
              .set("pid", wait.waiter().pid())
              .set("locktype", wait.target().type())
              .set("mode", wait.mode())
              .set("waitstart", wait.sinceMicros())
              .set("query", ShownStatements.of(wait.waiter(), rights));
      Activity.Party blocker = wait.blocker();
      if (blocker != null) {
        boolean visible = ShownStatements.areVisible(blocker.user(), rights);
        row.set("blocking_pid", blocker.pid())
            .set("blocking_query", ShownStatements.of(blocker, rights))
            .set("locking_query", visible ? wait.lockingStatement() : ShownStatements.HIDDEN);
      }
    }
  }
}
