package io.massifdb.sqlengine.state.notification;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Queues a session's notifications until they can be sent to its client. It takes none after one
/// has been lost, so the client never sees a gap. Thread-safe.
public final class Inbox {
  private static final long BYTES_MAX = 64L << 20;
  private static final int OVERHEAD_BYTES = 100;

  private final Queue<Notification> waiting = new ConcurrentLinkedQueue<>();
  private final AtomicLong bytes = new AtomicLong();
  private volatile @Nullable String loss;

  /// A client that stays in a transaction receives nothing, and must not fill the heap.
  public void add(Notification notification) {
    if (bytes.get() + size(notification) > BYTES_MAX) {
      lose("This session did not take them in time.");
    }
    if (loss == null) {
      bytes.addAndGet(size(notification));
      waiting.add(notification);
    }
  }

  /// @param why a sentence for the client
  public void lose(String why) {
    if (loss == null) {
      loss = why;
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

  /// Why notifications were lost, once all earlier ones have been taken; else null.
  public @Nullable String loss() {
    String why = loss;
    return waiting.isEmpty() ? why : null;
  }

  private static long size(Notification notification) {
    return OVERHEAD_BYTES
        + notification.channel().length()
        + (long) notification.payload().length();
  }
}
