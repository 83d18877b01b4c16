package io.massifdb.backup.export;

import io.massifdb.cluster.job.Job;
import io.massifdb.cluster.job.JobProgress;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.archive.DestinationUris;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.sqlengine.statement.job.JobArguments;
import io.massifdb.sqlengine.statement.job.JobRows;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlfrontend.tree.JobStatement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// BACKUP: plans the backup, starts its job and waits for it, unless it is detached.
public final class BackupCommand {
  static final String PASSPHRASE = "encryption_passphrase";
  private static final String DETACHED = "detached";
  private static final String REVISIONS = "revision_history";

  public static final List<Column> COLUMNS =
      List.of(
          JobRows.column("job_id", SqlType.INT8),
          JobRows.column("status", SqlType.TEXT),
          JobRows.column("fraction_completed", SqlType.FLOAT8),
          JobRows.column("rows", SqlType.INT8),
          JobRows.column("bytes", SqlType.INT8),
          JobRows.column("path", SqlType.TEXT),
          JobRows.column("end_time", SqlType.TIMESTAMPTZ));

  private final SessionContext session;
  private final BackupServices services;
  private final UnaryOperator<Job> await;

  public BackupCommand(SessionContext session, BackupServices services, UnaryOperator<Job> await) {
    this.session = session;
    this.services = services;
    this.await = await;
  }

  public void run(JobStatement.Backup backup, JobArguments arguments, JobRows rows) {
    arguments.requireKnown(backup.options(), PASSPHRASE, DETACHED, REVISIONS);
    boolean detached = arguments.flag(backup.options(), DETACHED, false);
    PlannedBackup planned = services.backups().plan(request(backup, arguments), services);
    Job job = services.jobs().start(planned.definition());
    if (!detached) {
      job = await.apply(job);
    }
    JobProgress progress = job.progress();
    rows.row(
        job.id(),
        job.status().text(),
        progress.fraction(),
        progress.rows(),
        progress.bytes(),
        planned.chain(),
        JobRows.time(planned.end()));
  }

  public BackupRequest request(JobStatement.Backup backup, JobArguments arguments) {
    Timestamp end =
        backup.asOf() == null
            ? null
            : arguments.moment(backup.asOf(), services.transactions().now().millis());
    String uri = arguments.text(backup.uri());
    String passphrase = arguments.secret(backup.options(), PASSPHRASE);
    boolean revisions = arguments.flag(backup.options(), REVISIONS, true);
    return new BackupRequest(
        BackupTargetNames.resolve(
            backup.targets(),
            services.backups().catalogAt(end),
            session.databaseId(),
            session.searchPath().all()),
        uri,
        passphrase,
        backup.incremental(),
        null,
        end,
        revisions,
        description(backup, uri, end, passphrase != null, revisions),
        session.user().current(),
        null);
  }

  /// The statement with the values of its parameters, and without its secrets.
  private static String description(
      JobStatement.Backup backup,
      String uri,
      @Nullable Timestamp end,
      boolean encrypted,
      boolean revisions) {
    String names =
        backup.targets().names().stream()
            .map(BackupCommand::text)
            .collect(Collectors.joining(", "));
    String targets =
        switch (backup.targets().kind()) {
          case CLUSTER -> "";
          case DATABASES -> " DATABASE " + names;
          case TABLES -> " TABLE " + names;
        };
    List<String> options = new ArrayList<>();
    if (encrypted) {
      options.add(PASSPHRASE + " = '***'");
    }
    if (!revisions) {
      options.add(REVISIONS + " = false");
    }
    return "BACKUP%s INTO %s'%s'%s%s"
        .formatted(
            targets,
            backup.incremental() ? "LATEST IN " : "",
            DestinationUris.redact(uri).replace("'", "''"),
            end == null ? "" : " AS OF SYSTEM TIME '" + Instant.ofEpochMilli(end.millis()) + "'",
            options.isEmpty() ? "" : " WITH " + String.join(", ", options));
  }

  private static String text(SqlIdentifier name) {
    return name.names.stream()
        .map(part -> part.isEmpty() ? "*" : Quoting.identifier(part))
        .collect(Collectors.joining("."));
  }
}
