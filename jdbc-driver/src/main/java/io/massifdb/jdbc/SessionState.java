package io.massifdb.jdbc;

import io.massifdb.jdbc.internal.session.ReportedSession;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.BaseConnection;

/// What was set on a connection and lives in PgJDBC, so that a new physical connection must be
/// given it. The server reports the rest. Confined to the thread that uses the connection.
final class SessionState {
  boolean autoCommit = true;
  int holdability = ResultSet.CLOSE_CURSORS_AT_COMMIT;
  @Nullable Boolean readOnly;
  @Nullable Executor timeoutExecutor;
  int networkTimeoutMillis;
  @Nullable Map<String, Class<?>> typeMap;

  /// The application holds an object of PgJDBC, and may use the session unseen.
  volatile boolean unwrapped;

  /// Makes an idle session like the one that it replaces, or throws.
  void restore(BaseConnection old, BaseConnection connection) throws SQLException {
    if (timeoutExecutor != null) {
      connection.setNetworkTimeout(timeoutExecutor, networkTimeoutMillis);
    }
    if (readOnly != null) {
      connection.setReadOnly(readOnly);
    }
    if (typeMap != null) {
      connection.setTypeMap(typeMap);
    }
    connection.setHoldability(holdability);
    connection.setAutoCommit(autoCommit);
    // This comes last, because with `readOnlyMode=always` the setters change a setting.
    ReportedSession.copySettings(old, connection);
    connection.clearWarnings();
  }
}
