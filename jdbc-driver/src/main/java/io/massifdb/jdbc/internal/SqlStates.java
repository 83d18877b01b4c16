package io.massifdb.jdbc.internal;

import java.sql.SQLException;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

/// The SQLSTATEs that this driver throws or reacts to.
public final class SqlStates {
  public static final String CANNOT_CONNECT = "08001";
  public static final String CONNECTION_CLOSED = "08003";
  public static final String CONNECTION_LOST = "08006";
  public static final String COMMIT_OUTCOME_UNKNOWN = "08007";
  public static final String INSUFFICIENT_PRIVILEGE = "42501";
  public static final String PROTOCOL_VIOLATION = "08P01";
  public static final String IN_FAILED_TRANSACTION = "25P02";
  public static final String SERIALIZATION_FAILURE = "40001";
  public static final String DEADLOCK = "40P01";
  public static final String COMPLETION_UNKNOWN = "40003";
  public static final String INVALID_TERMINATION = "2D000";
  public static final String UNDEFINED_OBJECT = "42704";
  public static final String INVALID_URL = "08001";
  public static final String NOT_SUPPORTED = "0A000";
  private static final String TOO_MANY_CONNECTIONS = "53300";

  private SqlStates() {}

  /// The server or the way to it is gone: the physical connection is of no use any more.
  public static boolean meansConnectionLost(SQLException e) {
    String state = e.getSQLState();
    return state != null
        && (state.startsWith("08") || state.matches("57P0[1235]"))
        && !state.equals(COMMIT_OUTCOME_UNKNOWN);
  }

  /// A draining node has ended the idle session, and has run nothing since its last answer.
  public static boolean meansNothingRan(SQLException e) {
    ServerErrorMessage error =
        e instanceof PSQLException fromServer ? fromServer.getServerErrorMessage() : null;
    return error != null
        && "57P01".equals(error.getSQLState())
        && "massif_drain".equals(error.getRoutine());
  }

  /// The transaction lost against another, and may succeed when it is run again.
  public static boolean meansConflict(SQLException e) {
    return SERIALIZATION_FAILURE.equals(e.getSQLState()) || DEADLOCK.equals(e.getSQLState());
  }

  /// Another host may accept the connection that this one refused.
  public static boolean meansTryNextHost(SQLException e) {
    return meansConnectionLost(e) || TOO_MANY_CONNECTIONS.equals(e.getSQLState());
  }
}
