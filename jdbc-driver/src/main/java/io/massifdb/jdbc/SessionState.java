package io.massifdb.jdbc;

import io.massifdb.jdbc.internal.session.SessionVariables;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.BaseConnection;

/// Everything that was set on a connection and that a new physical connection must be given so that
/// nobody notices the exchange. Confined to the thread that uses the connection.
final class SessionState {
  final SessionVariables variables = new SessionVariables();
  boolean autoCommit = true;
  int holdability = ResultSet.CLOSE_CURSORS_AT_COMMIT;
  @Nullable Boolean readOnly;
  @Nullable Integer isolation;
  @Nullable Executor timeoutExecutor;
  int networkTimeoutMillis;
  private final Map<String, String> clientInfo = new LinkedHashMap<>();
  @Nullable Map<String, Class<?>> typeMap;

  /// Something in the server's session cannot be made again: temporary tables, locks, LISTEN.
  volatile boolean unrestorable;

  /// The application holds an object of PgJDBC, and may use the session unseen.
  volatile boolean unwrapped;

  boolean canBeRestored() {
    return !unrestorable && variables.areKnown();
  }

  void putClientInfo(String name, String value) {
    clientInfo.put(name, value);
    if (name.equals("ApplicationName")) {
      variables.setByDriver("application_name");
    }
  }

  void restore(BaseConnection connection) throws SQLException {
    restoreProperties(connection);
    if (isolation != null) {
      connection.setTransactionIsolation(isolation);
    }
    for (Map.Entry<String, String> entry : clientInfo.entrySet()) {
      connection.setClientInfo(entry.getKey(), entry.getValue());
    }
    // After the setters, whose values a later SET or RESET has replaced.
    variables.restore(connection);
    connection.setAutoCommit(autoCommit);
  }

  /// Brings a session up to date that was put aside at this version of the settings. That takes no
  /// round trip unless they have changed since.
  void resume(BaseConnection connection, long settingsVersion) throws SQLException {
    if (settingsVersion == variables.version()) {
      restoreProperties(connection);
      connection.setAutoCommit(autoCommit);
    } else {
      connection.setAutoCommit(true);
      restore(connection);
    }
    connection.clearWarnings();
  }

  /// Restores what PgJDBC keeps on the client.
  private void restoreProperties(BaseConnection connection) throws SQLException {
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
  }
}
