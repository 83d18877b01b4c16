package io.massifdb.sqlengine.state.notification;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Queues a session's notifications until they can be sent to its client. A client that stays in a
/// transaction receives none, so the oldest are dropped before they fill the heap. Thread-safe.
public final class Inbox {
  private static final long BYTES_MAX = 64L << 20;
  private static final int OVERHEAD_BYTES = 100;

  private final Queue<Notification> waiting = new ConcurrentLinkedQueue<>();
  private final AtomicLong bytes = new AtomicLong();
  private final AtomicLong dropped = new AtomicLong();

  public void add(Notification notification) {
    bytes.addAndGet(size(notification));
    waiting.add(notification);
    while (bytes.get() > BYTES_MAX && poll() != null) {
      dropped.incrementAndGet();
    }
  }

  public @Nullable Notification poll() {
    Notification next = waiting.poll();
    if (next != null) {
      bytes.addAndGet(-size(next));
    }
    return next;
  }

  public double usage() {
    return Math.min(1, (double) bytes.get() / BYTES_MAX);
  }

  /// Returns how many notifications were dropped since the last call.
  public long takeDropped() {
    return dropped.getAndSet(0);
  }

  private static long size(Notification notification) {
    return OVERHEAD_BYTES
        + notification.channel().length()
        + (long) notification.payload().length();
  }
}
