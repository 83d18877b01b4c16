package io.massifdb.sqlengine.statement.ddl;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.sqlengine.state.monitor.ClusterBackends;
import io.massifdb.sqlengine.state.prepared.PreparedTransactions;
import io.massifdb.sqlengine.statement.ttl.ExpiredRows;
import io.massifdb.systemcatalog.state.SystemState.SessionActivity;
import java.time.Duration;
import java.util.List;

/// Ensures that no session on any node is connected to a database that is being dropped or renamed,
/// and that it has no prepared transaction.
public final class DatabaseUse {
  /// How many times to check again, since sessions that just ended may still be listed.
  private static final int LOOKS = 50;

  private static final Backoff POLL = Backoff.constant("database-use", Duration.ofMillis(100));

  private final ClusterBackends backends;
  private final PreparedTransactions prepared;
  private final Clock clock;
  private final Runnable checkCancelled;

  public DatabaseUse(
      ClusterBackends backends,
      PreparedTransactions prepared,
      Clock clock,
      Runnable checkCancelled) {
    this.prepared = prepared;
    this.backends = backends;
    this.clock = clock;
    this.checkCancelled = checkCancelled;
  }

  /// Waits until the databases that the change drops or renames have no sessions. Throws 55006 if
  /// one remains.
  ///
  /// @param force whether to terminate the sessions
  void end(CatalogSnapshot before, CatalogSnapshot after, boolean force) {
    for (DescriptorChange change : after.changesSince(before)) {
      if (change.before() instanceof DatabaseDescriptor database
          && !(change.after() instanceof DatabaseDescriptor now
              && now.name().equals(database.name()))) {
        end(database, force);
      }
    }
  }

  private void end(DatabaseDescriptor database, boolean force) {
    // FORCE must not end any session in vain.
    if (force) {
      requireNonePrepared(database);
    }
    List<SessionActivity> users = users(database);
    for (int look = 0; !users.isEmpty() && look < LOOKS; look++) {
      for (SessionActivity user : users) {
        // The job of a TTL gives way, as PostgreSQL's autovacuum does.
        if (force
            || (user.clientPort() < 0 && user.applicationName().equals(ExpiredRows.APPLICATION))) {
          var _ = backends.terminate(user.processId(), Duration.ZERO);
        }
      }
      pause();
      users = users(database);
    }
    if (!users.isEmpty()) {
      throw new SqlException(
          SqlState.OBJECT_IN_USE,
          "database \"" + database.name() + "\" is being accessed by other users",
          users.size() == 1
              ? "There is 1 other session using the database."
              : "There are " + users.size() + " other sessions using the database.",
          null);
    }
    requireNonePrepared(database);
  }

  private void requireNonePrepared(DatabaseDescriptor database) {
    long count = prepared.countIn(database.id());
    if (count > 0) {
      throw new SqlException(
          SqlState.OBJECT_IN_USE,
          "database \"" + database.name() + "\" is being accessed by other users",
          count == 1
              ? "There is 1 prepared transaction using the database."
              : "There are " + count + " prepared transactions using the database.",
          null);
    }
  }

  private List<SessionActivity> users(DatabaseDescriptor database) {
    return backends.activities().stream()
        .filter(session -> session.databaseId() == database.id())
        .toList();
  }

  private void pause() {
    checkCancelled.run();
    if (!POLL.tryPause(clock)) {
      throw new SqlException(SqlState.QUERY_CANCELED, "canceling statement due to user request");
    }
  }
}
