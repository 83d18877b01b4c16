package io.massifdb.jdbc.internal.topology;

import io.massifdb.jdbc.internal.url.HostAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.logging.Logger;

/// Ends the sessions at a node that has fallen silent.
///
/// A host that dies resets no connection, and all connections of a pool may be waiting for it, so
/// none of them can hear the news. When a node keeps a session waiting and has answered no other,
/// this class starts an [Inquiry]. Its thread runs only while sessions are in use. Thread safe.
public final class SilenceWatch {
  private static final Logger LOG = Logger.getLogger("io.massifdb.jdbc");
  private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final long SUSPECT_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

  /// The thread outlasts short breaks, so that a busy pool does not start it again and again.
  private static final long LINGER_NANOS = TimeUnit.SECONDS.toNanos(2);

  /// One physical connection, which tells the watch when it depends on its node.
  public final class Session {
    private final NodeName node;
    private final HostAddress host;
    private final Properties way;
    private final long silenceNanos;
    private final BooleanSupplier isReplaceable;
    private final Runnable abort;
    private volatile boolean waiting;
    private volatile long sentNanos = System.nanoTime();
    private volatile long answeredNanos = sentNanos;

    private Session(
        NodeName node,
        HostAddress host,
        Properties way,
        long silenceMillis,
        BooleanSupplier isReplaceable,
        Runnable abort) {
      this.node = node;
      this.host = host;
      this.way = way;
      this.silenceNanos = TimeUnit.MILLISECONDS.toNanos(silenceMillis);
      this.isReplaceable = isReplaceable;
      this.abort = abort;
    }

    /// Called before a request.
    public void sending() {
      sentNanos = System.nanoTime();
      waiting = true;
      if (!running.get() && running.compareAndSet(false, true)) {
        startDaemon("massif-watch", SilenceWatch.this::run);
      }
    }

    /// Called after a request. A session stays watched until its transaction ends, because cursors
    /// and savepoints talk to the node without telling the watch.
    public void answered(boolean inTransaction) {
      answeredNanos = System.nanoTime();
      waiting = inTransaction;
    }

    /// An idle session ends too, or it would wait for the node in its turn. But one that cannot be
    /// replaced stays, since its application would lose a lock or notifications without a word.
    private boolean endsAfter(long silentNanos) {
      return silentNanos >= silenceNanos && (waiting || isReplaceable.getAsBoolean());
    }

    /// Called when the connection is closed or lost.
    public void close() {
      sessions.remove(this);
    }
  }

  private final Function<NodeName, List<HostAddress>> witnesses;

  /// Weak, so that PgJDBC can still close a connection that the application has leaked.
  private final Set<Session> sessions =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  private final AtomicBoolean running = new AtomicBoolean();

  /// @param witnesses gives the addresses at which other nodes than the given one may answer
  SilenceWatch(Function<NodeName, List<HostAddress>> witnesses) {
    this.witnesses = witnesses;
  }

  /// @param way the URL's properties, which say how to reach an address
  /// @param silenceMillis the session outlasts a shorter silence
  /// @param isReplaceable whether a new session can take over without the application noticing
  /// @param abort closes the session's socket, and so wakes a thread that waits for it
  public Session add(
      NodeName node,
      HostAddress host,
      Properties way,
      long silenceMillis,
      BooleanSupplier isReplaceable,
      Runnable abort) {
    Session session = new Session(node, host, way, silenceMillis, isReplaceable, abort);
    sessions.add(session);
    return session;
  }

  private List<Session> sessions() {
    return new ArrayList<>(sessions);
  }

  private void run() {
    do {
      try {
        watchWhileInUse();
      } finally {
        running.set(false);
      }
      // A session that began to wait just now has found the flag still set.
    } while (sessions().stream().anyMatch(it -> it.waiting) && running.compareAndSet(false, true));
  }

  private void watchWhileInUse() {
    Map<NodeName, Inquiry> inquiries = new HashMap<>();
    do {
      LockSupport.parkNanos(TICK_NANOS);
      inquiries = checkNodes(inquiries);
    } while (sessions().stream().anyMatch(SilenceWatch::isInUse));
    inquiries.values().forEach(Inquiry::cancel);
  }

  private static boolean isInUse(Session session) {
    return session.waiting || System.nanoTime() - session.answeredNanos < LINGER_NANOS;
  }

  /// Returns the inquiries that go on, and cancels the others.
  private Map<NodeName, Inquiry> checkNodes(Map<NodeName, Inquiry> earlier) {
    Map<NodeName, List<Session>> byNode = new HashMap<>();
    sessions().forEach(it -> byNode.computeIfAbsent(it.node, node -> new ArrayList<>()).add(it));
    Map<NodeName, Inquiry> current = new HashMap<>();
    long now = System.nanoTime();
    byNode.forEach((node, all) -> {
      long quietNanos = quietNanos(all, now);
      if (quietNanos >= SUSPECT_NANOS) {
        Inquiry inquiry = earlier.remove(node);
        if (inquiry == null) {
          Session any = all.get(0);
          inquiry = new Inquiry(node, any.host, witnesses.apply(node), any.way, now - quietNanos);
        }
        current.put(node, inquiry);
        end(all, inquiry.confirmedSilenceNanos(now));
      }
    });
    earlier.values().forEach(Inquiry::cancel);
    return current;
  }

  /// Returns how long the node has kept a session waiting without answering any.
  private static long quietNanos(List<Session> atNode, long now) {
    long longestWait = 0;
    long sinceAnswer = Long.MAX_VALUE;
    for (Session session : atNode) {
      if (session.waiting) {
        longestWait = Math.max(longestWait, now - session.sentNanos);
      }
      sinceAnswer = Math.min(sinceAnswer, now - session.answeredNanos);
    }
    return Math.min(longestWait, sinceAnswer);
  }

  private void end(List<Session> atNode, long silenceNanos) {
    List<Session> ended = atNode.stream().filter(it -> it.endsAfter(silenceNanos)).toList();
    if (!ended.isEmpty()) {
      Session any = ended.get(0);
      LOG.warning(
          "node %d at %s answers neither this client nor another node; ending %d connections to it"
              .formatted(any.node.id(), any.host, ended.size()));
    }
    for (Session session : ended) {
      session.close();
      // Closing a TLS socket waits for a thread that is blocked in a write.
      startDaemon("massif-watch-abort", session.abort);
    }
  }

  static Thread startDaemon(String name, Runnable task) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    thread.start();
    return thread;
  }
}
