package io.massifdb.pgwire;

import io.massifdb.expression.SqlException;
import io.massifdb.pgwire.auth.Authentication;
import io.massifdb.pgwire.auth.Authenticator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a connection needs of its server before there is a session. A port; the server implements
 * it.
 */
public interface ConnectionHost {
  /** Whether the connection can switch to TLS. */
  boolean offersTls();

  /** Whether any user is let in without a password. */
  boolean trusts();

  /**
   * The answer to a client that has only come to ask who listens here; null for all others.
   *
   * @param parameters of the start-up message
   */
  default @Nullable SqlException identify(Map<String, String> parameters) {
    return null;
  }

  /** The client is about to be told that it may send the next query. */
  default void beforeReady(MessageWriter writer) {}

  /** Checks passwords; asked for only when the server does not trust. */
  Authenticator authenticator();

  /**
   * The connection is ending with this error before it has a session.
   *
   * @param parameters of the start-up message; empty when there was none
   */
  void loginFailed(Map<String, String> parameters, SqlException error);

  /** The session's client is about to get this error. */
  void statementFailed(SqlException error);

  /** Random bytes for nonces. */
  byte[] random(int count);

  /**
   * Opens the session of an authenticated user.
   *
   * @param parameters of the start-up message: {@code user}, {@code database} (always there),
   *     settings
   * @throws SqlException 3D000 unknown database, 53300, 57P03 ...
   */
  SessionPort open(
      Map<String, String> parameters, Authentication authentication, MessageWriter writer);

  /** Asks another connection's statement to end; silently ignored when the key does not fit. */
  void cancel(int processId, int secretKey);
}
