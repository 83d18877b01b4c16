package io.massifdb.rangestore.load;

import io.massifdb.kvapi.NodeId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Counts a replica's requests by gateway. If nearly all come from one other node, a lease there
/// would serve them without messages. Thread-safe.
public final class RequestOrigins {
  /// The minimum time over which requests are counted.
  private static final long WINDOW_NANOS = 3_000_000_000L;

  /// Fewer requests do not justify a lease transfer or an uneven number of leases.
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

  /// Returns the node that sent nine in ten requests of the last window, or null if there is none
  /// or the load was low. The result is recomputed at most every three seconds.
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
