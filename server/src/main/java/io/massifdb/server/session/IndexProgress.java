package io.massifdb.server.session;

import io.massifdb.execution.bulk.IndexBuild;
import io.massifdb.server.backend.StatementProgress;
import io.massifdb.sqlfrontend.catalog.IndexDescriptor;
import io.massifdb.sqlfrontend.catalog.TableDescriptor;
import io.massifdb.sqlfrontend.system.Progress.IndexCommand;
import io.massifdb.sqlfrontend.system.Progress.IndexPhase;

/** Shows an index build in {@code pg_stat_progress_create_index}. */
final class IndexProgress implements IndexBuild.Listener {
  private final StatementProgress progress;
  private long rows;

  IndexProgress(StatementProgress progress, TableDescriptor table, IndexDescriptor index) {
    this.progress = progress;
    progress.beginIndexBuild(table.id(), index.oid(), IndexCommand.CREATE_INDEX);
    progress.phase(IndexPhase.SCANNING_TABLE, null);
  }

  /** Rows of the table that were read. */
  long rows() {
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
