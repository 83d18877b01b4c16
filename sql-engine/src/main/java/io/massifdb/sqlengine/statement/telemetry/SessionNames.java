package io.massifdb.sqlengine.statement.telemetry;

import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.sqlengine.transaction.context.SessionContext;

/// The user, database and application of a session, for logs and traces.
record SessionNames(CatalogStore catalog, SessionContext session, int processId) {
  String user() {
    return session.user().current();
  }

  /// Empty if it has been dropped.
  String database() {
    return catalog
        .latest()
        .database(session.databaseId())
        .map(database -> database.name())
        .orElse("");
  }

  /// Truncated to PostgreSQL's length.
  String application() {
    String name = session.settings().get("application_name");
    return name.substring(0, Math.min(name.length(), 63));
  }
}
