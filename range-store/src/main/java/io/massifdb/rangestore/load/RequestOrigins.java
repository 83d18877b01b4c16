package io.massifdb.rangestore.load;

import io.massifdb.kvapi.NodeId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * From which gateways a replica's requests come: if nearly all come from one other node, the lease
 * would serve them there without messages. Safe for all threads.
 */
public final class RequestOrigins {
  /** Counted at least so long before it means anything. */
  private static final long WINDOW_NANOS = 3_000_000_000L;

  /** Fewer requests are not worth a lease's move, nor an uneven number of leases. */
  private static final long PER_SECOND_MIN = 100;

  private final Map<NodeId, LongAdder> counts = new ConcurrentHashMap<>();
  private final ReentrantLock lock = new ReentrantLock();
  private long sinceNanos;
  private @Nullable NodeId answer;

  public RequestOrigins(long nowNanos) {
    sinceNanos = nowNanos;
  }

  public void note(NodeId gateway) {
    LongAdder count = counts.get(gateway);
    if (count == null) {
      count = counts.computeIfAbsent(gateway, _ -> new LongAdder());
    }
    count.increment();
  }

  /**
   * The node that nine of ten requests came from since this was last found out; null when there is
   * none, or there were few. Asked more often than every three seconds it repeats itself.
   */
  public @Nullable NodeId most(long nowNanos) {
    lock.lock();
    try {
      long passed = nowNanos - sinceNanos;
      if (passed >= WINDOW_NANOS) {
        answer = count(passed / 1_000_000_000);
        sinceNanos = nowNanos;
      }
      return answer;
    } finally {
      lock.unlock();
    }
  }

  private @Nullable NodeId count(long seconds) {
    long all = 0;
    long most = 0;
    NodeId busiest = null;
    for (Map.Entry<NodeId, LongAdder> entry : counts.entrySet()) {
      long count = entry.getValue().sumThenReset();
      all += count;
      if (count > most) {
        most = count;
        busiest = entry.getKey();
      }
    }
    return all >= seconds * PER_SECOND_MIN && most * 10 >= all * 9 ? busiest : null;
  }
}
