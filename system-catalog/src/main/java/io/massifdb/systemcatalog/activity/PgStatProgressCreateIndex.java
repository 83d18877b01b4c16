package io.massifdb.systemcatalog.activity;

import io.massifdb.systemcatalog.state.Progress;
import io.massifdb.systemcatalog.table.RowSet;

/// `pg_catalog.pg_stat_progress_create_index`. Lockers, blocks and partitions are not counted.
public final class PgStatProgressCreateIndex extends ProgressView<Progress.IndexBuild> {
  public PgStatProgressCreateIndex() {
    super("pg_stat_progress_create_index", Progress.IndexBuild.class);
  }

  @Override
  public void fill(RowSet.Row row, Progress.IndexBuild build) {
    row.set("index_relid", build.indexOid())
        .set("command", build.command().text())
        .set("phase", build.phase().text())
        .set("tuples_total", build.tuplesTotal())
        .set("tuples_done", build.tuplesDone());
  }
}
