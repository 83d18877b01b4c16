package io.massifdb.jdbc.internal.url;

import io.massifdb.jdbc.internal.SqlStates;
import java.sql.SQLException;

/// One host and port where a server listens. Immutable.
public record HostAddress(String host, int port) {
  public static final int DEFAULT_PORT = 7432;

  /// Reads `host`, `host:port`, `[v6]` or `[v6]:port`.
  public static HostAddress parse(String text) throws SQLException {
    int colon = text.indexOf(':', text.startsWith("[") ? text.indexOf(']') + 1 : 0);
    String host = colon < 0 ? text : text.substring(0, colon);
    if (host.isEmpty()) {
      host = "localhost";
    }
    return new HostAddress(
        host, colon < 0 ? DEFAULT_PORT : parsePort(text.substring(colon + 1), text));
  }

  private static int parsePort(String digits, String text) throws SQLException {
    try {
      int port = Integer.parseInt(digits);
      if (port > 0 && port < 65_536) {
        return port;
      }
    } catch (NumberFormatException e) {
      // Falls through to the error below.
    }
    throw new SQLException("invalid port in host list: " + text, SqlStates.INVALID_URL);
  }

  @Override
  public String toString() {
    return host + ":" + port;
  }
}
