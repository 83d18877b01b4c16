package io.massifdb.sqlengine.state.monitor;

import io.massifdb.pgwire.ResultSink;
import io.massifdb.systemcatalog.state.Activity;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The activity of the cluster as one session sees it. A statement asks the nodes once, so that its
/// joins and its calls of `pg_blocking_pids` agree. Confined to the session's thread.
public final class SessionMonitor implements Activity {
  private final ClusterBackends backends;
  private final ResultSink results;
  private @Nullable LockGraph graph;
  private boolean hasHeldLocks;
  private @Nullable String gaps;

  public SessionMonitor(ClusterBackends backends, ResultSink results) {
    this.backends = backends;
    this.results = results;
  }

  public void statementEnded() {
    graph = null;
    gaps = null;
  }

  public void warnIncomplete(String view, @Nullable String missing) {
    if (missing != null) {
      results.notice("WARNING", "01000", view + " is incomplete: " + missing);
    }
  }

  private LockGraph graph(String view, boolean heldLocks) {
    LockGraph known = graph;
    if (known == null || (heldLocks && !hasHeldLocks)) {
      LockCensus.Result census = backends.census().take(heldLocks);
      if (!Objects.equals(gaps, census.gaps())) {
        gaps = census.gaps();
        warnIncomplete(view, gaps);
      }
      known = new LockGraph(census.sessions(), census.locks());
      graph = known;
      hasHeldLocks = heldLocks;
    }
    return known;
  }

  @Override
  public List<SessionStatus> sessions(String view) {
    return graph(view, false).sessions();
  }

  public List<Integer> blockersOf(int pid) {
    return graph("pg_blocking_pids", false).blockersOf(pid);
  }

  @Override
  public List<LockStatus> locks(String view) {
    return graph(view, true).locks();
  }

  @Override
  public List<LockWait> lockWaits(String view) {
    return graph(view, false).lockWaits(backends.contention().search()::find);
  }

  @Override
  public List<ContentionEvent> contention(String view) {
    return backends.contention().gather(missing -> warnIncomplete(view, missing));
  }
}
