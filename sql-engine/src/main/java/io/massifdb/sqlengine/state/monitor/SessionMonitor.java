package io.massifdb.sqlengine.state.monitor;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.collect.Each;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.sqlengine.state.prepared.PreparedTransactions;
import io.massifdb.sqllocks.prepared.PreparedEntry;
import io.massifdb.sqllocks.prepared.PreparedList;
import io.massifdb.systemcatalog.state.Activity;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The activity of the cluster as one session sees it. A statement asks the nodes once, so that its
/// joins and its calls of `pg_blocking_pids` agree. Confined to the session's thread.
public final class SessionMonitor implements Activity {
  private final ClusterBackends backends;
  private final PreparedTransactions prepared;
  private final ResultSink results;
  private @Nullable LockGraph graph;
  private boolean hasHeldLocks;
  private @Nullable String gaps;

  public SessionMonitor(
      ClusterBackends backends, PreparedTransactions prepared, ResultSink results) {
    this.prepared = prepared;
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
      known =
          new LockGraph(
              census.sessions(), census.locks(), preparedHolders(view, census, heldLocks));
      graph = known;
      hasHeldLocks = heldLocks;
    }
    return known;
  }

  /// The views of sessions must work without the system range, so it is asked only if it matters.
  private List<PreparedEntry> preparedHolders(
      String view, LockCensus.Result census, boolean heldLocks) {
    boolean anyWaits =
        !census.locks().isEmpty()
            || Each.any(
                census.sessions(),
                it -> it.waiting().row() != null || it.queued().locks().waiting() != null);
    if (!heldLocks && !anyWaits) {
      return List.of();
    }
    try {
      return Each.map(prepared.listed(), PreparedList.Listed::entry);
    } catch (SqlException e) {
      warnIncomplete(view, "the prepared transactions cannot be read");
      return List.of();
    }
  }

  @Override
  public List<PreparedStatus> prepared() {
    return Each.map(
        prepared.all(),
        it ->
            new PreparedStatus(
                LockGraph.xidOf(it.token().id()),
                it.gid(),
                it.preparedMicros(),
                it.ownerId(),
                it.ownerName(),
                it.databaseId()));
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
