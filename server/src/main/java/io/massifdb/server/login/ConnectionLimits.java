package io.massifdb.server.login;

import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.task.Backoff;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Counts the sessions of one node against its limit and those of roles and databases.
final class ConnectionLimits {
  /// A client that closes and reconnects at once may overtake the end of its old session.
  private static final Backoff RETRY = Backoff.constant("connection-limit", Duration.ofMillis(25));

  private static final int PAUSES = 8;

  private final int maxConnections;
  private final Clock clock;
  private final ReentrantLock lock = new ReentrantLock();
  private final Map<Long, Integer> byRole = new HashMap<>();
  private final Map<Long, Integer> byDatabase = new HashMap<>();
  private int sessions;

  ConnectionLimits(int maxConnections, Clock clock) {
    this.maxConnections = maxConnections;
    this.clock = clock;
  }

  /// Counts a session until the caller runs the result.
  ///
  /// @throws SqlException 53300 when a limit is reached
  Runnable acquire(RoleDescriptor role, DatabaseDescriptor database) {
    String refusal = tryAcquire(role, database);
    for (int i = 0; refusal != null && i < PAUSES && RETRY.tryPause(clock); i++) {
      refusal = tryAcquire(role, database);
    }
    if (refusal != null) {
      throw new SqlException(SqlState.TOO_MANY_CONNECTIONS, refusal);
    }
    return () -> count(role, database, -1);
  }

  private @Nullable String tryAcquire(RoleDescriptor role, DatabaseDescriptor database) {
    lock.lock();
    try {
      String refusal = refusal(role, database);
      if (refusal == null) {
        count(role, database, 1);
      }
      return refusal;
    } finally {
      lock.unlock();
    }
  }

  private @Nullable String refusal(RoleDescriptor role, DatabaseDescriptor database) {
    if (sessions >= maxConnections) {
      return "sorry, too many clients already";
    }
    if (role.superuser()) {
      return null;
    }
    if (isFull(byRole, role.id(), role.connectionLimit())) {
      return "too many connections for role \"" + role.name() + "\"";
    }
    if (sessions >= maxConnections - LoginSettings.RESERVED_CONNECTIONS) {
      return "remaining connection slots are reserved for non-replication superuser connections";
    }
    if (isFull(byDatabase, database.id(), database.limits().connections())) {
      return "too many connections for database \"" + database.name() + "\"";
    }
    return null;
  }

  private static boolean isFull(Map<Long, Integer> counts, long id, int limit) {
    return limit >= 0 && counts.getOrDefault(id, 0) >= limit;
  }

  private void count(RoleDescriptor role, DatabaseDescriptor database, int change) {
    lock.lock();
    try {
      sessions += change;
      add(byDatabase, database.id(), change);
      add(byRole, role.id(), change);
    } finally {
      lock.unlock();
    }
  }

  private static void add(Map<Long, Integer> counts, long id, int change) {
    counts.merge(id, change, Integer::sum);
    counts.remove(id, 0);
  }
}
