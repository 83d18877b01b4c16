package io.massifdb.shell.script;

import io.massifdb.shell.connection.Link;
import io.massifdb.shell.connection.Session;
import io.massifdb.shell.output.ResultTable;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/// Asks on a second connection how far the session's CREATE INDEX is, while somebody looks.
final class IndexProgress implements Supplier<String>, AutoCloseable {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final Callable<Link> connections;
  private final int processId;
  private final AtomicBoolean started = new AtomicBoolean();
  private volatile boolean closed;
  private volatile String latest = "";

  IndexProgress(Session session) {
    this.connections = session.sideConnections();
    this.processId = session.processId();
  }

  @Override
  public String get() {
    if (started.compareAndSet(false, true)) {
      Thread.ofPlatform().daemon().name("massif-index-progress").start(this::watch);
    }
    return latest;
  }

  private void watch() {
    try (Link link = connections.call()) {
      while (!closed) {
        ResultTable row =
            link.run(
                "SELECT phase, tuples_done FROM pg_catalog.pg_stat_progress_create_index WHERE pid"
                    + " = "
                    + processId);
        latest =
            row.rows().isEmpty() ? "" : row.value(0, 0, "") + ", " + row.value(0, 1, "0") + " rows";
        Thread.sleep(INTERVAL);
      }
    } catch (Exception e) {
      latest = ""; // The time alone is shown.
    }
  }

  @Override
  public void close() {
    closed = true;
  }
}
