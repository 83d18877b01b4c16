package io.massifdb.sqlengine.state.notification;

import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.task.PeriodicTask;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Delivers notifications from the [NotificationLog] to this node's listening sessions. The sending
/// node only signals that the log is worth reading, and a poll every second makes up for lost
/// signals. Without listeners nothing is read and no thread runs. Thread-safe.
public final class NotificationHub {
  private static final Logger LOG = LoggerFactory.getLogger(NotificationHub.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final NotificationLog log;
  private final Clock clock;
  private final Scheduler scheduler;
  private final Runnable tellOthers;
  private final ReentrantLock lock = new ReentrantLock();
  private final Set<Listener> listeners = new LinkedHashSet<>();
  private long position;
  private volatile boolean closed;

  /// Runs only while there are listeners, so that an idle node reads nothing.
  private volatile PeriodicTask reader;

  public interface Listener {
    long databaseId();

    /// How full its queue is, from 0 to 1.
    double usage();

    /// Called in the order of the commits; must not block.
    void receive(List<Notification> notifications);

    /// Called if the log has deleted notifications that this node has not read; must not block.
    /// Their databases and channels are unknown.
    void missed();
  }

  /// @param tellOthers makes the other nodes call [#wakeUp]; may fail silently
  public NotificationHub(
      TransactionCoordinator transactions, Clock clock, Scheduler scheduler, Runnable tellOthers) {
    this.log = new NotificationLog(transactions);
    this.clock = clock;
    this.scheduler = scheduler;
    this.tellOthers = tellOthers;
    this.reader = newReader();
  }

  /// Writes the notifications in the transaction, which must commit immediately afterward.
  public void send(Transaction transaction, long databaseId, List<Notification> notifications) {
    log.append(transaction, new NotificationBatch(databaseId, notifications));
  }

  /// Signals all nodes that this node has committed notifications.
  public void sent() {
    tellOthers.run();
    wakeUp();
  }

  /// Signals that the log may have new entries. Never blocks.
  public void wakeUp() {
    reader.wake();
  }

  /// Adds a listener, which receives only notifications that commit from now on.
  public void add(Listener listener) {
    lock.lock();
    try {
      if (listeners.isEmpty()) {
        position = log.last();
        if (!closed) {
          reader.start(scheduler);
        }
      } else {
        advance();
      }
      listeners.add(listener);

    } finally {
      lock.unlock();
    }
  }

  public void remove(Listener listener) {
    lock.lock();
    try {
      if (listeners.remove(listener) && listeners.isEmpty()) {
        reader.close();
        reader = newReader();
      }
    } finally {
      lock.unlock();
    }
  }

  /// Delivers all committed notifications before it returns.
  public void catchUp() {
    lock.lock();
    try {
      advance();
    } finally {
      lock.unlock();
    }
  }

  /// Delivers all committed notifications, then returns the usage of the fullest listener queue.
  public double usage() {
    lock.lock();
    try {
      advance();
      return listeners.stream().mapToDouble(Listener::usage).max().orElse(0);
    } finally {
      lock.unlock();
    }
  }

  private void advance() {
    boolean more = !listeners.isEmpty();
    while (more) {
      NotificationLog.Read read = log.after(position);
      if (read.hasGap()) {
        listeners.forEach(Listener::missed);
      }
      for (NotificationBatch batch : read.batches()) {
        for (Listener listener : listeners) {
          if (listener.databaseId() == batch.databaseId()) {
            listener.receive(batch.notifications());
          }
        }
      }
      position = read.position();
      more = read.more();
    }
  }

  private PeriodicTask newReader() {
    return new PeriodicTask(
        "notifications",
        clock,
        () -> INTERVAL,
        this::catchUp,
        e -> LOG.debug("notifications not read", e));
  }

  public void close() {
    closed = true;
    reader.close();
  }
}
