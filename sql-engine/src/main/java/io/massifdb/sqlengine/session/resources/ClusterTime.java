package io.massifdb.sqlengine.session.resources;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.time.Duration;

/// Implements `massif_cluster_time()`, which gives the current time for AS OF SYSTEM TIME
/// independently of wall clocks.
public final class ClusterTime {
  private static final Backoff POLL = Backoff.constant("cluster-time", Duration.ofMillis(1));

  private ClusterTime() {}

  /// Returns the oracle's current millisecond, after waiting for it to end. So every commit
  /// acknowledged before the call is at or before it, and every transaction begun after the call is
  /// after it.
  public static long micros(TransactionCoordinator transactions, Clock clock) {
    long millis = transactions.now().millis();
    do {
      Work.checkpoint();
      if (!POLL.tryPause(clock)) {
        throw new SqlException(SqlState.ADMIN_SHUTDOWN, "the node is stopping");
      }
    } while (transactions.now().millis() == millis);
    return millis * 1000;
  }
}
