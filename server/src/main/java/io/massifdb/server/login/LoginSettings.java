package io.massifdb.server.login;

import io.massifdb.cluster.rpc.FileLimit;
import java.time.Duration;

/// The limits of a node on SQL clients.
///
/// @param maxConnections sessions at once, of which the last few are reserved for superusers
/// @param timeout a socket that has not logged in by then is closed
public record LoginSettings(int maxConnections, Duration timeout) {
  /// PostgreSQL's `superuser_reserved_connections`.
  public static final int RESERVED_CONNECTIONS = 3;

  public static final LoginSettings DEFAULT =
      new LoginSettings(FileLimit.OF_PROCESS.sessions(), Duration.ofSeconds(30));

  public LoginSettings {
    if (maxConnections <= RESERVED_CONNECTIONS) {
      throw new IllegalArgumentException(
          "max_connections must exceed the " + RESERVED_CONNECTIONS + " reserved for superusers");
    }
    if (timeout.compareTo(Duration.ofMillis(1)) < 0 || timeout.compareTo(Duration.ofHours(1)) > 0) {
      throw new IllegalArgumentException("the login timeout must be between 1 ms and 1 hour");
    }
  }
}
