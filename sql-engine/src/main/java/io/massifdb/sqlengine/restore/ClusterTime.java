package io.massifdb.sqlengine.restore;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlengine.session.SqlServices;
import java.time.Duration;

/**
 * {@code massif_cluster_time()}: names the present for AS OF SYSTEM TIME, whatever the clocks say.
 */
public final class ClusterTime {
  private static final Duration PAUSE = Duration.ofMillis(1);

  private ClusterTime() {}

  /**
   * The oracle's millisecond, once it is over. So all that was acknowledged before the call lies at
   * or before it, and all that begins after the call lies after it.
   */
  public static long micros(SqlServices services) {
    long millis = services.transactions().now().millis();
    do {
      Work.checkpoint();
      try {
        services.clock().sleep(PAUSE);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw new SqlException(SqlState.ADMIN_SHUTDOWN, "the node is stopping");
      }
    } while (services.transactions().now().millis() == millis);
    return millis * 1000;
  }
}
