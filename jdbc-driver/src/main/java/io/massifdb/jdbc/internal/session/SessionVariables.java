package io.massifdb.jdbc.internal.session;

import io.massifdb.jdbc.internal.SqlStates;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import org.postgresql.core.BaseConnection;

/// The settings and the role that a new session needs to be like the old one. After a transaction
/// that may have changed any, the values are read from the server, which alone knows what
/// rollbacks, savepoints and failed statements have left. Confined to the thread that uses the
/// connection.
public final class SessionVariables {
  /// In the order in which they are set: the first resets the second.
  private static final List<String> IDENTITY = List.of("session_authorization", "role");

  private final Set<String> names = new LinkedHashSet<>(IDENTITY);
  private Map<String, String> values = new LinkedHashMap<>();

  /// A statement was sent since the values were read that may have changed them.
  private boolean stale;

  /// Whether such a change may have been committed.
  private boolean unknown;

  private long version;

  /// Changes whenever a session that was like this one may no longer be.
  public long version() {
    return version;
  }

  public void sent(SessionEffects effects) {
    if (effects.changesSettings()) {
      names.addAll(effects.names());
      stale = true;
    }
  }

  /// A setter of the connection has changed the setting, and will do so in a new session.
  public void setByDriver(String name) {
    names.add(name);
    values.remove(name);
    version++;
  }

  public void mayHaveCommitted() {
    unknown |= stale;
  }

  /// False when a new session might differ from the old one.
  public boolean areKnown() {
    return !unknown;
  }

  /// Reads the values if they are stale. No transaction may be open.
  public void refresh(BaseConnection connection) {
    if (!stale) {
      return;
    }
    try {
      Map<String, String> now = read(connection);
      version += now.equals(values) ? 0 : 1;
      values = now;
      stale = false;
      unknown = false;
    } catch (SQLException e) {
      // The caller's statement has its own outcome. Until a later read works, there is no failover.
      unknown = true;
    }
  }

  /// Makes another session in autocommit mode like the old one, or throws.
  public void restore(BaseConnection connection) throws SQLException {
    if (!values.isEmpty()) {
      Map<String, String> fresh = read(connection);
      List<String> needRole = new ArrayList<>();
      for (Map.Entry<String, String> setting : values.entrySet()) {
        String name = setting.getKey();
        if (!IDENTITY.contains(name) && !setting.getValue().equals(fresh.get(name))) {
          try {
            set(connection, name);
          } catch (SQLException e) {
            if (!SqlStates.INSUFFICIENT_PRIVILEGE.equals(e.getSQLState())) {
              throw e;
            }
            needRole.add(name);
          }
        }
      }
      if (!hasIdentity(fresh)) {
        restoreIdentity(connection);
      }
      for (String name : needRole) {
        set(connection, name);
      }
    }
    stale = false;
  }

  private void restoreIdentity(BaseConnection connection) throws SQLException {
    for (String name : IDENTITY) {
      set(connection, name);
    }
    if (!hasIdentity(read(connection))) {
      throw new SQLException("the new session has another role", SqlStates.INSUFFICIENT_PRIVILEGE);
    }
  }

  private boolean hasIdentity(Map<String, String> session) {
    return IDENTITY.stream().allMatch(name -> Objects.equals(values.get(name), session.get(name)));
  }

  private void set(BaseConnection connection, String name) throws SQLException {
    try (PreparedStatement statement =
        connection.prepareStatement("SELECT pg_catalog.set_config(?, ?, false)")) {
      statement.setString(1, name);
      statement.setString(2, values.get(name));
      statement.execute();
    }
  }

  /// Begins no transaction, also when autocommit is off.
  private Map<String, String> read(BaseConnection connection) throws SQLException {
    StringJoiner query = new StringJoiner(", ", "SELECT ", "");
    for (String name : names) {
      query.add("pg_catalog.current_setting('" + connection.escapeString(name) + "', true)");
    }
    Map<String, String> read = new LinkedHashMap<>();
    try (ResultSet row = connection.execSQLQuery(query.toString());
        Statement owner = row.getStatement()) {
      if (!row.next()) {
        throw new SQLException("the server did not tell its settings");
      }
      int column = 1;
      for (String name : names) {
        String value = row.getString(column++);
        if (value != null) {
          read.put(name, value);
        }
      }
    }
    return read;
  }
}
