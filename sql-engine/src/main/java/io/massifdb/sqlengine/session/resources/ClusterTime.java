package io.massifdb.sqlengine.session.resources;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.time.Duration;

/**
 * {@code massif_cluster_time()}: names the present for AS OF SYSTEM TIME, whatever the clocks say.
 */
public final class ClusterTime {
  private static final Backoff POLL = Backoff.constant("cluster-time", Duration.ofMillis(1));

  private ClusterTime() {}

  /**
   * The oracle's millisecond, once it is over. So all that was acknowledged before the call lies at
   * or before it, and all that begins after the call lies after it.
   */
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
