package io.massifdb.systemcatalog.activity;

import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.Progress;
import io.massifdb.systemcatalog.state.SystemState.SessionActivity;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// A `pg_stat_progress_` view: one row for each session of the cluster that runs a statement of its
/// kind. A role that may not see what a session does sees only its process id and database.
public abstract class ProgressView<P extends Progress> extends ListedTable {
  private final Class<P> kind;

  public ProgressView(String name, Class<P> kind) {
    super(name);
    this.kind = kind;
  }

  @Override
  public final void fill(RowSet rows, DatabaseView database) {
    for (SessionActivity session : database.state().sessions()) {
      Progress progress = session.progress();
      if (progress == null || !kind.isInstance(progress)) {
        continue;
      }
      RowSet.Row row = PgStatActivity.addSession(rows, database, session);
      if (PgStatActivity.isVisible(database, session)) {
        fill(row.set("relid", progress.tableId()), kind.cast(progress));
      }
    }
  }

  /// Sets the view's own columns. Those that it leaves out are NULL.
  public abstract void fill(RowSet.Row row, P progress);
}
