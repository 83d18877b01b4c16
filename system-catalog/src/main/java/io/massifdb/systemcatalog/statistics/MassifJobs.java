package io.massifdb.systemcatalog.statistics;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.PredefinedRole;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.systemcatalog.activity.PgStatActivity;
import io.massifdb.systemcatalog.activity.ShownStatements;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.Progress;
import io.massifdb.systemcatalog.state.Progress.IndexPhase;
import io.massifdb.systemcatalog.state.StatisticsPort.Job;
import io.massifdb.systemcatalog.state.SystemState.SessionActivity;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// `massif_internal.massif_jobs`: the jobs of `SHOW JOBS`, and the statements that report their
/// progress. A job that a session runs is one row. A role sees the jobs of the tables that it owns,
/// and the statements that it sees in `pg_stat_activity`.
final class MassifJobs extends ListedTable {
  private static final long UNIX_TO_2000_MICROS = 946_684_800_000_000L;
  private static final String RUNNING = "running";

  /// A process id has the id of its node above these bits.
  private static final int SESSION_BITS = 20;

  MassifJobs() {
    super(SystemSchemas.MASSIF_INTERNAL, "massif_jobs");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    Rights rights = database.context().rights();
    List<SessionActivity> reporting = new ArrayList<>(database.state().sessions());
    reporting.removeIf(it -> it.progress() == null);
    for (Job job : database.state().statistics().jobs()) {
      TableDescriptor table = database.catalog().table(job.tableId()).orElse(null);
      boolean owns = rights.isUnrestricted() || (table != null && rights.ownsRelation(table));
      if (!owns && !rights.has(PredefinedRole.READ_ALL_STATS)) {
        continue;
      }
      // An error can hold values of the table.
      RowSet.Row row =
          addJob(rows, job)
              .set("error", owns || job.error() == null ? job.error() : ShownStatements.HIDDEN);
      setTable(row, job.tableId(), database);
      SessionActivity session =
          reporting.stream().filter(it -> runs(it, job, table)).findFirst().orElse(null);
      if (session != null) {
        reporting.remove(session);
        setProgress(row, session, database);
      } else if (job.status().equals(RUNNING) && job.kind().equals("CREATE INDEX")) {
        setRows(row, job.rows(), estimate(job.tableId(), database));
      }
    }
    for (SessionActivity session : reporting) {
      if (PgStatActivity.isVisible(database, session)) {
        addStatement(rows, session, database);
      }
    }
  }

  private static RowSet.Row addJob(RowSet rows, Job job) {
    return rows.add()
        .set("job_id", job.id())
        .set("kind", job.kind())
        .set("statement", job.statement())
        .set("status", job.status())
        .set("rows_done", job.rows())
        .set("fraction", job.status().equals("succeeded") ? (Object) 1.0 : job.fraction())
        .set("node_id", job.nodeId())
        .set("started", job.startedMicros())
        .set("finished", job.finishedMicros());
  }

  private static boolean runs(SessionActivity session, Job job, @Nullable TableDescriptor table) {
    return table != null
        && job.finishedMicros() == null
        && session.progress() instanceof Progress.IndexBuild build
        && table.findIndex(job.indexId()).filter(it -> it.oid() == build.indexOid()).isPresent();
  }

  private static void addStatement(RowSet rows, SessionActivity session, DatabaseView database) {
    Progress progress = Objects.requireNonNull(session.progress());
    Long started = session.queryStartedMicros();
    String kind =
        switch (progress) {
          case Progress.Copy copy -> copy.from() ? "COPY FROM" : "COPY TO";
          case Progress.IndexBuild build -> build.command().text();
        };
    RowSet.Row row =
        rows.add()
            .set("kind", kind)
            .set("database_name", databaseName(session.databaseId(), database))
            .set("statement", session.query())
            .set("status", RUNNING)
            .set("node_id", session.processId() >> SESSION_BITS)
            .set("started", started == null ? null : (Object) (started + UNIX_TO_2000_MICROS));
    setTable(row, progress.tableId(), database);
    setProgress(row, session, database);
  }

  private static void setProgress(RowSet.Row row, SessionActivity session, DatabaseView database) {
    row.set("pid", session.processId());
    switch (Objects.requireNonNull(session.progress())) {
      case Progress.Copy copy ->
          setRows(row, copy.tuples(), copy.from() ? null : estimate(copy.tableId(), database));
      case Progress.IndexBuild build -> {
        boolean scans = build.phase() == IndexPhase.SCANNING_TABLE && build.tuplesTotal() == null;
        row.set("phase", build.phase().text());
        setRows(
            row,
            build.tuplesDone(),
            scans ? estimate(build.tableId(), database) : build.tuplesTotal());
      }
    }
  }

  /// Omits the total if `done` already exceeds it, since it was a wrong estimate.
  private static void setRows(RowSet.Row row, long done, @Nullable Long total) {
    row.set("rows_done", done);
    if (total != null && total > 0 && done <= total) {
      row.set("rows_total", total).set("fraction", (double) done / total);
    }
  }

  private static @Nullable Long estimate(@Nullable Long tableId, DatabaseView database) {
    return tableId == null ? null : (Long) database.state().estimatedRows(tableId);
  }

  /// Sets nothing for a table that is dropped or not yet committed.
  private static void setTable(RowSet.Row row, @Nullable Long tableId, DatabaseView database) {
    TableDescriptor table = tableId == null ? null : database.catalog().table(tableId).orElse(null);
    if (table != null) {
      String schema =
          database.catalog().schema(table.schemaId()).map(it -> it.name() + ".").orElse("");
      row.set("database_name", databaseName(table.databaseId(), database))
          .set("table_name", schema + table.name());
    }
  }

  private static @Nullable String databaseName(long id, DatabaseView database) {
    return database.catalog().database(id).map(DatabaseDescriptor::name).orElse(null);
  }
}
