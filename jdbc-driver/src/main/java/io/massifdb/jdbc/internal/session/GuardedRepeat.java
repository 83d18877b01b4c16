package io.massifdb.jdbc.internal.session;

import java.sql.SQLException;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;

/// Sends a statement again whose answer was lost. Only the server knows what a statement can do
/// through views, routines and triggers. It is told of the repetition, and refuses a statement
/// whose first run may have had an effect (ADR 0164).
public final class GuardedRepeat {
  private static final String ON = "SET massif.repeating = on";
  private static final String OFF = "SET massif.repeating = off";

  private GuardedRepeat() {}

  /// Sends the statement.
  public interface Sender<T> {
    T send() throws SQLException;
  }

  /// Runs the statement in an idle session whose server reports its state. Any failure means that
  /// the first run may have had an effect, and leaves the session idle or dead.
  public static <T> T run(BaseConnection session, Sender<T> statement) throws SQLException {
    boolean isDone = false;
    try {
      session.execSQLUpdate(ON);
      T result = statement.send();
      session.execSQLUpdate(OFF);
      isDone = true;
      return result;
    } finally {
      if (!isDone) {
        giveUp(session);
      }
    }
  }

  private static void giveUp(BaseConnection session) {
    try {
      boolean isIdle = session.getTransactionState() == TransactionState.IDLE;
      // Turning the guard on makes it forget its refusal, which OFF would report once more.
      session.execSQLUpdate((isIdle ? "" : "ROLLBACK; ") + ON + "; " + OFF);
    } catch (SQLException e) {
      session.getQueryExecutor().abort();
    }
  }
}
