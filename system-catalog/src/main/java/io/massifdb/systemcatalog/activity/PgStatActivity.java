package io.massifdb.systemcatalog.activity;

import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.Activity;
import io.massifdb.systemcatalog.state.SystemState.SessionActivity;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import org.jspecify.annotations.Nullable;

/// `pg_catalog.pg_stat_activity`: the sessions of all nodes. Addresses are text. What a session
/// does is shown only to those whom [ShownStatements] allows.
public final class PgStatActivity extends ListedTable {
  private static final long UNIX_TO_2000_MICROS = 946_684_800_000_000L;

  public PgStatActivity() {
    super("pg_stat_activity");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (Activity.SessionStatus status : database.state().activity().sessions(name())) {
      SessionActivity session = status.activity();
      RowSet.Row row = addSession(rows, database, session);
      row.set("usesysid", database.roleOid(Owner.named(session.user())))
          .set("usename", session.user())
          .set("application_name", session.applicationName())
          .set("backend_xid", status.xid())
          .set("backend_type", "client backend");
      if (!isVisible(database, session)) {
        row.set("query", ShownStatements.HIDDEN);
        continue;
      }
      row.set("client_addr", session.clientAddress())
          .set("client_port", session.clientPort())
          .set("backend_start", sinceUnixEpoch(session.startedMicros()))
          .set("xact_start", sinceUnixEpoch(session.transactionStartedMicros()))
          .set("query_start", sinceUnixEpoch(session.queryStartedMicros()))
          .set("state_change", status.changedMicros())
          .set("wait_event_type", status.waitType())
          .set("wait_event", status.waitEvent())
          .set("state", session.state())
          .set("query_id", status.queryId())
          .set("query", session.query());
    }
  }

  /// Starts a row with the columns that every role may see.
  public static RowSet.Row addSession(RowSet rows, DatabaseView database, SessionActivity session) {
    String name =
        database
            .catalog()
            .database(session.databaseId())
            .map(DatabaseDescriptor::name)
            .orElse(null);
    return rows.add()
        .set("pid", session.processId())
        .set("datid", session.databaseId())
        .set("datname", name);
  }

  /// Whether the asking role may see what the session does.
  public static boolean isVisible(DatabaseView database, SessionActivity session) {
    return ShownStatements.areVisible(session.user(), database.context().rights());
  }

  private static @Nullable Long sinceUnixEpoch(@Nullable Long microsSince2000) {
    return microsSince2000 == null ? null : microsSince2000 + UNIX_TO_2000_MICROS;
  }
}
