package io.massifdb.jdbc;

import io.massifdb.jdbc.internal.topology.NodeName;
import io.massifdb.jdbc.internal.topology.SilenceWatch;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The idle sessions that one logical connection keeps at the nodes of its earlier tenants, so that
/// going back there costs no login. Thread safe, because any thread may close the connection.
final class SpareSessions {
  private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(1);

  /// @param usedNanos when its node last answered
  record Spare(Cluster.Physical physical, SilenceWatch.@Nullable Session watched, long usedNanos) {

    void close() {
      if (watched != null) {
        watched.close();
      }
      physical.discard();
    }
  }

  private final int capacity;

  /// The one that was put aside first comes first.
  private final Deque<Spare> spares = new ArrayDeque<>();

  private boolean closed;

  SpareSessions(int capacity) {
    this.capacity = capacity;
  }

  synchronized boolean hasRoom() {
    return spares.size() < capacity;
  }

  synchronized @Nullable Spare take(@Nullable NodeName node) {
    for (Iterator<Spare> all = spares.iterator(); all.hasNext(); ) {
      Spare spare = all.next();
      if (Objects.equals(node, spare.physical.node())) {
        all.remove();
        return spare;
      }
    }
    return null;
  }

  synchronized void add(Spare spare) {
    // A failover may have led to a node that had a spare session already.
    Spare older = take(spare.physical.node());
    if (older != null) {
      older.close();
    }
    if (closed) {
      spare.close();
    } else {
      spares.addLast(spare);
    }
  }

  /// Closes the sessions that have not been used for a minute, which makes room for other nodes.
  synchronized void closeIdle() {
    long now = System.nanoTime();
    while (!spares.isEmpty() && now - spares.getFirst().usedNanos > IDLE_NANOS) {
      spares.removeFirst().close();
    }
  }

  synchronized void close() {
    closed = true;
    spares.forEach(Spare::close);
    spares.clear();
  }
}
