package io.massifdb.sqlengine.state.activity;

import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.admission.TableWait;
import io.massifdb.kvapi.admission.WaitAccount;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.sqlengine.state.footprint.RecentTransactions;
import io.massifdb.sqlengine.state.footprint.TransactionTracker;
import io.massifdb.sqllocks.lock.LockName;
import io.massifdb.sqllocks.lock.LockOwner;
import io.massifdb.sqllocks.lock.LockReport;
import io.massifdb.sqllocks.lock.LockRequest;
import io.massifdb.systemcatalog.state.Activity;
import io.massifdb.systemcatalog.state.Activity.Party;
import io.massifdb.systemcatalog.state.SystemState.SessionActivity;
import io.massifdb.txnlayer.TransactionWatcher;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Exposes a session's transaction to other sessions: the tables that it uses, and its KV
/// transaction. Written by the session's thread, read by any thread.
public final class ShownTransaction {
  private final RecentTransactions recent;
  private final int pid;
  private final String user;
  private final ShownActivity activity;
  private final WaitAccount waits = new WaitAccount();
  private final TransactionTracker tracker;

  /// The statement that changed each catalog object, kept until the commit.
  private final Map<Long, String> changed = new TreeMap<>();

  private final UsedTables tables = new UsedTables();
  private @Nullable LockRequest wanted;
  private volatile String advisoryStatement = "";
  private volatile Supplier<LockReport> lockReports = () -> LockReport.NONE;

  public ShownTransaction(RecentTransactions recent, int pid, String user, ShownActivity activity) {
    this.recent = recent;
    this.pid = pid;
    this.user = user;
    this.activity = activity;
    this.tracker = new TransactionTracker(recent, pid, user, activity::query);
  }

  public int pid() {
    return pid;
  }

  public @Nullable TransactionId transactionId() {
    return tracker.id();
  }

  public void showLocksOf(LockOwner owner) {
    lockReports = () -> owner.report(SessionReport.ADVISORY_MAX);
  }

  public WaitAccount waits() {
    return waits;
  }

  public ShownActivity activity() {
    return activity;
  }

  /// Returns the watcher of the session's main transaction.
  public TransactionWatcher watcher() {
    return tracker;
  }

  // ---- tables

  /// Records a lock wait until the scope is closed.
  public Work.Scope waitsFor(LockRequest request, Clock clock) {
    LockName name = request.name();
    wanted = request;
    Work.Scope scope =
        waits.forTables(
            TableWait.Kind.USE,
            Set.of(name.isAdvisory() || name.kind() == LockName.Kind.NAME ? 0 : name.id()),
            clock);
    return () -> {
      scope.close();
      wanted = null;
    };
  }

  public @Nullable LockRequest wanted() {
    return wanted;
  }

  public void locksAdvisory() {
    advisoryStatement = activity.query();
  }

  public void uses(List<LockRequest> locks) {
    if (!locks.isEmpty()) {
      tables.add(locks, activity.query());
    }
  }

  /// The running statement has changed an object of the catalog.
  public void changes(long objectId) {
    changed.put(objectId, activity.query());
  }

  public void commitsChanges() {
    changed.forEach((id, statement) -> recent.changes(id, new Party(pid, user, statement)));
  }

  public void ended() {
    tables.end();
    changed.clear();
  }

  // ---- conflict reports, made when the transaction may already have ended

  /// Identifies this session and its running statement.
  public Party party() {
    return new Party(pid, user, activity.query());
  }

  /// Identifies this session and the last statement that used the table, so that a conflict found
  /// at COMMIT is not blamed on COMMIT.
  public Party lastUserOf(long tableId) {
    String statement = tables.lastStatement(tableId);
    return statement == null ? party() : new Party(pid, user, statement);
  }

  public List<Long> tablesUsed() {
    return tables.ids();
  }

  public long startedMillis() {
    return activity.transactionStartedMicros() / 1000;
  }

  // ---- reports for other sessions

  public SessionReport report(SessionActivity shown, Activity.Encryption encryption) {
    LockReport locks = lockReports.get();
    List<SessionReport.TableLock> held =
        locks.held().stream()
            .filter(it -> it.name().kind() == LockName.Kind.OBJECT)
            .map(it ->
                new SessionReport.TableLock(
                    it.name().id(),
                    it.mode(),
                    Objects.requireNonNullElse(tables.firstStatement(it), shown.query())))
            .toList();
    return new SessionReport(
        shown,
        new SessionReport.Details(
            activity.changedMicros(),
            activity.transactions(),
            encryption,
            activity.queryId(shown.query())),
        new SessionReport.Holding(tracker.id(), tracker.holdsRows(), held),
        new SessionReport.Waiting(waits.event(), waits.tableWait(), waits.longWait()),
        new SessionReport.Queued(locks, advisoryStatement));
  }
}
