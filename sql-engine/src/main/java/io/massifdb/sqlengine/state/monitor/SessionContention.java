package io.massifdb.sqlengine.state.monitor;

import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.Contention;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.admission.TableWait;
import io.massifdb.kvapi.admission.WaitAccount;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.sqlengine.state.AdvisoryKeys;
import io.massifdb.sqlengine.state.StatementErrors;
import io.massifdb.sqlengine.state.activity.ShownTransaction;
import io.massifdb.sqlengine.state.contention.ConflictDetail;
import io.massifdb.sqlengine.state.contention.ContentionLog;
import io.massifdb.sqlengine.state.contention.Incident;
import io.massifdb.sqlengine.state.footprint.BlockerHint;
import io.massifdb.sqllocks.lease.StaleCatalogException;
import io.massifdb.sqllocks.lock.LockRequest;
import io.massifdb.systemcatalog.state.Activity.Party;
import io.massifdb.systemcatalog.state.LockTarget;
import io.massifdb.txnlayer.DeadlockException;
import io.massifdb.txnlayer.TransactionAbortedException;
import io.massifdb.txnlayer.TransactionException;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Records a session's waits and conflicts in the node's log, and adds the cause to conflict
/// errors. Confined to the session's thread.
public final class SessionContention {
  /// Shorter waits for a lock are not logged.
  private static final long LOGGED_NANOS = 10_000_000;

  /// A shorter wait for a table may end before its cause is found.
  private static final long LOGGED_TABLE_NANOS = 50_000_000;

  /// A write that has waited so long may have outlived the lease with which it was sent.
  private static final long OUTLIVING_NANOS = 1_000_000_000;

  /// The assumed maximum skew between the nodes' wall clocks.
  private static final long SKEW_MILLIS = 500;

  /// Longer keys are not logged, to bound the log's memory.
  private static final int KEY_BYTES_MAX = 2048;

  private final ContentionLog log;
  private final TableWaitWatch tableWaits;
  private final Clock clock;
  private final ShownTransaction shown;

  /// The statement's last table wait, kept until it is known whether the statement failed because
  /// of it.
  private @Nullable EndedWait lastTableWait;

  private record EndedWait(Incident incident, boolean isLogged) {}

  public SessionContention(
      ContentionLog log, TableWaitWatch tableWaits, Clock clock, ShownTransaction shown) {
    this.log = log;
    this.tableWaits = tableWaits;
    this.clock = clock;
    this.shown = shown;
  }

  /// Starts timing a table wait. Close the result when the wait ends.
  public Work.Scope waitsFor(TableWait tables) {
    logTableWait();
    Party party = shown.party();
    LockRequest wanted = shown.wanted();
    Key advisory =
        wanted != null && wanted.name().isAdvisory() ? AdvisoryKeys.key(wanted.name()) : null;
    long since = clock.monotonicNanos();
    TableWaitWatch.Watched watched = tableWaits.watch(party.pid(), tables);
    return () -> {
      long nanos = clock.monotonicNanos() - since;
      TableWaitWatch.Cause cause = watched.end();
      // A schema change also waits for the nodes to see it, which is not a lock wait.
      boolean wasBlocked = cause.blocker() != null || tables.kind() == TableWait.Kind.USE;
      lastTableWait =
          new EndedWait(
              new Incident(
                  clock.wallMillis(),
                  Incident.Kind.LOCK_WAIT,
                  false,
                  nanos,
                  advisory,
                  cause.table(),
                  party,
                  null,
                  cause.blocker()),
              wasBlocked && nanos >= LOGGED_TABLE_NANOS);
    };
  }

  private void logTableWait() {
    EndedWait ended = lastTableWait;
    if (ended != null) {
      lastTableWait = null;
      if (ended.isLogged) {
        log.add(ended.incident);
      }
    }
  }

  public void statementEnded() {
    logTableWait();
    logWaits(shown.waits().takeConflicts(), null);
  }

  /// Logs a failure that the server retries without telling the client.
  public void retried(@Nullable Incident incident) {
    if (incident != null) {
      log.add(incident.asRetried());
    }
  }

  /// Logs a failure and returns the error for the client, with the cause added.
  ///
  /// @param error the error without the cause
  public SqlException failed(
      RuntimeException failure,
      @Nullable Incident incident,
      SqlException error,
      Supplier<Rights> rights) {
    if (incident == null) {
      return error;
    }
    if (incident.kind() == Incident.Kind.LOCK_NOT_AVAILABLE) {
      log.add(incident); // NOWAIT must fail at once, so skip the search
      return ConflictDetail.namingRelation(error, incident, rights);
    }
    BlockerHint hint = incident.hint();
    Incident known = hint == null ? incident : incident.with(log.search().find(List.of(hint)));
    log.add(known);
    boolean changed =
        failure instanceof TransactionException it
            && it.origin() == TransactionException.Origin.CHANGE;
    return ConflictDetail.addTo(error, known, changed, rights.get());
  }

  /// Describes the failure that has just happened; null if it is not a conflict.
  public @Nullable Incident incident(RuntimeException failure) {
    EndedWait ended = lastTableWait;
    if (ended != null
        && failure instanceof SqlException error
        && error.state().equals(SqlState.LOCK_NOT_AVAILABLE)) {
      lastTableWait = null;
      return ended.incident.as(Incident.Kind.LOCK_NOT_AVAILABLE);
    }
    if (ended != null && failure instanceof DeadlockException && !shown.waits().hasWaitedForRow()) {
      lastTableWait = null;
      return ended.incident.as(Incident.Kind.DEADLOCK);
    }
    if (failure instanceof StaleCatalogException stale) {
      long id = stale.objectId();
      return ofDdl(id, id == 0 ? List.of() : List.of(id));
    }
    if (!(failure instanceof TransactionException answer)) {
      return null;
    }
    WaitAccount.Conflicts met = shown.waits().takeConflicts();
    Contention refused = met == null ? null : met.refused();
    logWaits(met, answer.origin() == TransactionException.Origin.LOCK ? refused : null);
    Incident.Kind conflict = Incident.Kind.SERIALIZATION_FAILURE;
    return switch (answer.origin()) {
      case CHANGE -> ofRow(conflict, met == null ? null : met.changed());
      case LOCK ->
          ofRow(
              answer instanceof DeadlockException
                  ? Incident.Kind.DEADLOCK
                  : Incident.Kind.LOCK_NOT_AVAILABLE,
              refused);
      case LEASE -> {
        Contention longest = met == null ? null : met.longest();
        // The wait's own log entry already has the duration.
        yield answer instanceof TransactionAbortedException
                && longest != null
                && longest.nanos() >= OUTLIVING_NANOS
            ? ofRow(conflict, longest.lasting(0))
            : ofDdl(0, shown.tablesUsed());
      }
      case OTHER -> StatementErrors.isRetryable(answer) ? ofRow(conflict, null) : null;
    };
  }

  private void logWaits(WaitAccount.@Nullable Conflicts met, @Nullable Contention except) {
    if (met == null) {
      return;
    }
    for (Contention wait : met.waits()) {
      if (wait.nanos() >= LOGGED_NANOS && (except == null || !wait.key().equals(except.key()))) {
        log.add(ofRow(Incident.Kind.LOCK_WAIT, wait));
      }
    }
  }

  private Incident ofRow(Incident.Kind kind, @Nullable Contention cause) {
    long now = clock.wallMillis();
    if (cause == null || cause.key().equals(Key.MIN)) {
      return new Incident(now, kind, false, 0, null, 0, shown.party(), null, null);
    }
    Key key = cause.key();
    long table = new LockTarget.OnRow(key).tableId();
    Party party = shown.lastUserOf(table);
    if (key.length() > KEY_BYTES_MAX) {
      return new Incident(now, kind, false, cause.nanos(), null, table, party, null, null);
    }
    TransactionId other = cause.other();
    BlockerHint hint = other == null ? null : new BlockerHint.Row(other, key, act(cause));
    return new Incident(now, kind, false, cause.nanos(), key, 0, party, hint, null);
  }

  private static BlockerHint.Act act(Contention cause) {
    if (cause.kind() == Contention.Kind.CHANGED) {
      return BlockerHint.Act.WRITES;
    }
    return cause.speculative() ? BlockerHint.Act.SPECULATES : BlockerHint.Act.LOCKS;
  }

  private Incident ofDdl(long objectId, List<Long> suspects) {
    BlockerHint hint =
        suspects.isEmpty()
            ? null
            : new BlockerHint.Ddl(suspects, shown.startedMillis() - SKEW_MILLIS);
    return new Incident(
        clock.wallMillis(),
        Incident.Kind.SERIALIZATION_FAILURE,
        false,
        0,
        null,
        objectId,
        shown.party(),
        hint,
        null);
  }
}
