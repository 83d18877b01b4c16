package io.massifdb.sqlengine.state.monitor;

import io.massifdb.kvapi.admission.TableWait;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.sqlengine.state.activity.SessionReport;
import io.massifdb.systemcatalog.state.Activity.Party;
import io.massifdb.systemcatalog.state.LockTarget;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// Finds the sessions that block this node's table waits. Using a table leaves no record, so the
/// nodes are polled while the wait lasts, in the background and for all waits together.
/// Thread-safe.
public final class TableWaitWatch {
  private static final Duration DELAY = Duration.ofMillis(20);

  /// Limits the polls per wait, since a wait for the nodes to see a catalog change never has a
  /// blocker.
  private static final int LOOKS_MAX = 3;

  private final LockCensus census;
  private final Clock clock;
  private final Scheduler scheduler;
  private final Map<Integer, Watched> unexplained = new ConcurrentSkipListMap<>();
  private final AtomicBoolean lookIsDue = new AtomicBoolean();

  /// @param blocker the blocking session and the statement that took the lock; null if none was
  ///   seen
  public record Cause(long table, @Nullable Party blocker) {}

  public final class Watched {
    private final int pid;
    private final TableWait wait;
    private volatile Cause cause;
    private int looks;

    private Watched(int pid, TableWait wait) {
      this.pid = pid;
      this.wait = wait;
      this.cause = new Cause(wait.tables().iterator().next(), null);
    }

    public Cause end() {
      unexplained.remove(pid, this);
      return cause;
    }

    private void lookAt(SessionReport own, List<SessionReport> all) {
      Blocked blocked = wait.equals(own.waiting().tables()) ? QueueBlocking.of(own, all) : null;
      if (blocked != null && !blocked.blockers().isEmpty()) {
        long table = blocked.target() instanceof LockTarget.OnRelation(long id) ? id : 0;
        SessionReport first = blocked.blockers().getFirst();
        String statement = QueueBlocking.lockingStatement(first, own);
        cause = new Cause(table, new Party(first.pid(), first.activity().user(), statement));
        unexplained.remove(pid, this);
      }
    }
  }

  public TableWaitWatch(LockCensus census, Clock clock, Scheduler scheduler) {
    this.census = census;
    this.clock = clock;
    this.scheduler = scheduler;
  }

  public Watched watch(int pid, TableWait wait) {
    Watched watched = new Watched(pid, wait);
    unexplained.put(pid, watched);
    lookSoon();
    return watched;
  }

  private void lookSoon() {
    if (!unexplained.isEmpty() && lookIsDue.compareAndSet(false, true)) {
      scheduler.spawn("table-waits", this::look);
    }
  }

  private void look() {
    try {
      clock.sleep(DELAY);
      explain(List.copyOf(unexplained.values()));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return; // the node is stopping
    } finally {
      lookIsDue.set(false);
    }
    lookSoon();
  }

  private void explain(List<Watched> waits) {
    if (waits.isEmpty()) {
      return;
    }
    List<SessionReport> all = census.take(false).sessions();
    for (SessionReport session : all) {
      Watched watched = unexplained.get(session.pid());
      if (watched != null) {
        watched.lookAt(session, all);
      }
    }
    for (Watched watched : waits) {
      if (++watched.looks == LOOKS_MAX) {
        unexplained.remove(watched.pid, watched);
      }
    }
  }
}
