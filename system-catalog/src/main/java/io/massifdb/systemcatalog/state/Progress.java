package io.massifdb.systemcatalog.state;

import org.jspecify.annotations.Nullable;

/// The progress of a session's running statement.
public sealed interface Progress {
  /// The oid of the table; null for `COPY (query) TO`.
  @Nullable Long tableId();

  /// One row of `pg_stat_progress_copy`.
  ///
  /// @param from `COPY FROM`, not `COPY TO`
  /// @param skipped the rows that ON_ERROR has left out
  /// @param excluded the rows that WHERE has left out
  record Copy(
      @Nullable Long tableId, boolean from, long bytes, long tuples, long skipped, long excluded)
      implements Progress {}

  /// One row of `pg_stat_progress_create_index`.
  ///
  /// @param tuplesTotal null while unknown
  record IndexBuild(
      Long tableId,
      long indexOid,
      IndexCommand command,
      IndexPhase phase,
      @Nullable Long tuplesTotal,
      long tuplesDone)
      implements Progress {}

  /// The statement that builds an index. `ALTER TABLE` counts as `CREATE INDEX`, as in PostgreSQL.
  enum IndexCommand {
    CREATE_INDEX,
    CREATE_INDEX_CONCURRENTLY,
    REINDEX,
    REINDEX_CONCURRENTLY;

    public String text() {
      return name().replace('_', ' ');
    }
  }

  /// The phases of an index build, under PostgreSQL's names.
  enum IndexPhase {
    INITIALIZING("initializing"),
    WAITING_FOR_WRITERS("waiting for writers before build"),
    BUILDING("building index"),
    SCANNING_TABLE("building index: scanning table"),
    SORTING("building index: sorting live tuples"),
    LOADING("building index: loading tuples in tree"),
    VALIDATING("index validation: scanning index"),
    WAITING_FOR_OLD_SNAPSHOTS("waiting for old snapshots");

    private final String text;

    IndexPhase(String text) {
      this.text = text;
    }

    public String text() {
      return text;
    }
  }
}
