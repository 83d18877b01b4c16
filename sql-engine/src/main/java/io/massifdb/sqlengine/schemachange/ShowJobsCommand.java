package io.massifdb.sqlengine.schemachange;

import io.massifdb.catalog.privilege.Rights;
import io.massifdb.ddl.job.SchemaJob;
import io.massifdb.pgwire.MessageWriter;
import io.massifdb.pgwire.MessageWriter.Column;
import io.massifdb.sqlengine.authorization.Authorizer;
import io.massifdb.sqlengine.session.SessionUser;
import io.massifdb.sqlengine.session.SqlServices;
import io.massifdb.sqlengine.session.TextRows;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** SHOW JOBS: lists the schema change jobs that the user may see. */
public final class ShowJobsCommand {
  private final SqlServices services;
  private final MessageWriter writer;
  private final TextRows rows;
  private final SessionUser user;

  public ShowJobsCommand(
      SqlServices services, MessageWriter writer, TextRows rows, SessionUser user) {
    this.services = services;
    this.writer = writer;
    this.rows = rows;
    this.user = user;
  }

  public static List<Column> columns() {
    return List.of(
        TextRows.column("id"),
        TextRows.column("type"),
        TextRows.column("statement"),
        TextRows.column("status"),
        TextRows.column("rows"),
        TextRows.column("node"),
        TextRows.column("started"),
        TextRows.column("finished"),
        TextRows.column("error"));
  }

  public void run(boolean describeRows) {
    rows.describe(columns(), describeRows);
    Rights rights = user.rights();
    for (SchemaJob job : services.catalog().jobs().all()) {
      if (!Authorizer.maySeeJob(rights, job.tableId())) {
        continue;
      }
      rows.row(
          Long.toString(job.id()),
          job.kind().name().replace('_', ' '),
          job.statement(),
          job.status().name().toLowerCase(Locale.ROOT),
          Long.toString(job.rows()),
          Integer.toString(job.node().value()),
          Instant.ofEpochMilli(job.startedMillis()).toString(),
          job.finishedMillis() == 0 ? "" : Instant.ofEpochMilli(job.finishedMillis()).toString(),
          job.error());
    }
    writer.commandComplete("SHOW");
  }
}
