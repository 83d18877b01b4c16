package io.massifdb.systemcatalog.activity;

import io.massifdb.systemcatalog.state.Progress;
import io.massifdb.systemcatalog.table.RowSet;

/// `pg_catalog.pg_stat_progress_copy`. The data always streams from or to the client, so its total
/// size is unknown.
public final class PgStatProgressCopy extends ProgressView<Progress.Copy> {
  public PgStatProgressCopy() {
    super("pg_stat_progress_copy", Progress.Copy.class);
  }

  @Override
  public void fill(RowSet.Row row, Progress.Copy copy) {
    row.set("command", copy.from() ? "COPY FROM" : "COPY TO")
        .set("type", "PIPE")
        .set("bytes_processed", copy.bytes())
        .set("tuples_processed", copy.tuples())
        .set("tuples_skipped", copy.skipped())
        .set("tuples_excluded", copy.excluded());
  }
}
