package io.massifdb.benchmarks.tpcc;

import io.massifdb.benchmarks.client.Retries;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/// Runs transactions on one connection, and replaces it after a fault if the run allows faults. For
/// one thread at a time.
final class Client implements AutoCloseable {
  private static final long PAUSE_AFTER_FAULT_MILLIS = 50;

  private final Connector connector;
  private final @Nullable Faults faults;
  private @Nullable Session session;

  interface Connector {
    Connection connect() throws SQLException;
  }

  enum Outcome {
    COMMITTED,
    /// The transaction's input demanded the rollback.
    ROLLED_BACK,
    /// A fault has ended the transaction, perhaps after its commit.
    INTERRUPTED
  }

  /// What the clients of a run with faults share.
  record Faults(Commits commits, Map<String, Long> countsByState) {
    Faults(Commits commits) {
      this(commits, new ConcurrentSkipListMap<>());
    }
  }

  /// @param faults null if any error but a conflict ends the run
  Client(Connector connector, @Nullable Faults faults) throws SQLException {
    this.connector = connector;
    this.faults = faults;
    this.session = new Session(connector.connect());
  }

  Outcome run(Transaction transaction, Runnable onRetry) throws SQLException, InterruptedException {
    try {
      Session open = session == null ? new Session(connector.connect()) : session;
      session = open;
      if (!Retries.untilDone(open.connection(), onRetry, () -> open.run(transaction))) {
        return Outcome.ROLLED_BACK;
      }
      if (faults != null) {
        faults.commits.acknowledged(transaction.kind());
      }
      return Outcome.COMMITTED;
    } catch (SQLException e) {
      boolean mayHaveCommitted = session != null && session.isCommitting();
      abandon(e);
      if (faults == null || !isFault(e)) {
        throw e;
      }
      faults.countsByState.merge(e.getSQLState(), 1L, Long::sum);
      if (mayHaveCommitted) {
        faults.commits.unknown(transaction.kind());
      }
      Thread.sleep(PAUSE_AFTER_FAULT_MILLIS);
      return Outcome.INTERRUPTED;
    } catch (RuntimeException e) {
      abandon(e);
      throw e;
    }
  }

  /// A lost connection, a node that stops or cannot reach the others, or an unknown outcome.
  private static boolean isFault(SQLException failure) {
    return String.valueOf(failure.getSQLState()).matches("08...|57P0[123]|40003");
  }

  /// Other terminals may be waiting for the session's locks.
  private void abandon(Exception failure) {
    try {
      close();
    } catch (SQLException also) {
      failure.addSuppressed(also);
    }
  }

  @Override
  public void close() throws SQLException {
    Session open = session;
    session = null;
    if (open != null) {
      try (open) {
        open.connection().rollback();
      }
    }
  }
}
