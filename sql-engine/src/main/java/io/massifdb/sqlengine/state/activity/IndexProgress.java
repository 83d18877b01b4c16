package io.massifdb.sqlengine.state.activity;

import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.execution.bulk.IndexBuild;
import io.massifdb.systemcatalog.state.Progress.IndexCommand;
import io.massifdb.systemcatalog.state.Progress.IndexPhase;

/// Shows an index build in `pg_stat_progress_create_index`.
public final class IndexProgress implements IndexBuild.Listener {
  private final StatementProgress progress;
  private long rows;

  public IndexProgress(StatementProgress progress, TableDescriptor table, IndexDescriptor index) {
    this.progress = progress;
    progress.beginIndexBuild(table.id(), index.oid(), IndexCommand.CREATE_INDEX);
    progress.phase(IndexPhase.SCANNING_TABLE, null);
  }

  /// Rows of the table that were read.
  public long rows() {
    return rows;
  }

  @Override
  public void scanned(long count) {
    rows += count;
    progress.addTuples(count);
  }

  @Override
  public void loadingBegins(long entries) {
    progress.phase(IndexPhase.LOADING, entries);
  }

  @Override
  public void loaded(long entries) {
    progress.addTuples(entries);
  }
}
