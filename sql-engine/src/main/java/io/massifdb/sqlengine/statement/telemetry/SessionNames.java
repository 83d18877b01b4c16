package io.massifdb.sqlengine.statement.telemetry;

import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.sqlengine.transaction.context.SessionContext;

/** Who runs a statement, and where. */
record SessionNames(CatalogStore catalog, SessionContext session, int processId) {
  String user() {
    return session.user().current();
  }

  /** Empty if it has been dropped. */
  String database() {
    return catalog
        .latest()
        .database(session.databaseId())
        .map(database -> database.name())
        .orElse("");
  }

  /** Cut as PostgreSQL cuts it. */
  String application() {
    String name = session.settings().get("application_name");
    return name.substring(0, Math.min(name.length(), 63));
  }
}
