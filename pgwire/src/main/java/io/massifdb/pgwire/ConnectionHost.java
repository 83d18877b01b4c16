package io.massifdb.pgwire;

import io.massifdb.expression.SqlException;
import io.massifdb.pgwire.auth.Authentication;
import io.massifdb.pgwire.auth.Authenticator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The services that a connection needs from its server, mostly before it has a session. The server
/// implements it.
public interface ConnectionHost {
  /// Whether the connection can switch to TLS.
  boolean offersTls();

  /// Whether any user is let in without a password.
  boolean trustsAllUsers();

  /// Returns the reply to a client that only probes which server listens here, or null for any
  /// other client.
  ///
  /// @param parameters of the start-up message
  default @Nullable SqlException identify(Map<String, String> parameters) {
    return null;
  }

  /// Called just before ReadyForQuery is written.
  default void beforeReady(MessageWriter writer) {}

  /// Checks passwords; asked for only when the server does not trust.
  Authenticator authenticator();

  /// Called when the connection fails before it has a session.
  ///
  /// @param parameters of the start-up message; empty when there was none
  void loginFailed(Map<String, String> parameters, SqlException error);

  /// Called just before a session's error is sent to the client.
  void statementFailed(SqlException error);

  byte[] random(int count);

  /// Opens the session of an authenticated user.
  ///
  /// @param parameters of the start-up message: `user`, `database` (always there), settings
  /// @throws SqlException 3D000 unknown database, 53300, 57P03 ...
  SessionPort open(
      Map<String, String> parameters, Authentication authentication, MessageWriter writer);

  /// Cancels another connection's statement. A wrong key is silently ignored.
  void cancel(int processId, int secretKey);
}
