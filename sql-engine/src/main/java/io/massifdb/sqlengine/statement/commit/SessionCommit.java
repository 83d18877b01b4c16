package io.massifdb.sqlengine.statement.commit;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.sqlengine.execution.DeferredChecks;
import io.massifdb.sqlengine.state.StatementErrors;
import io.massifdb.sqlengine.state.authorization.ErrorDetails;
import io.massifdb.sqlengine.state.monitor.ClusterBackends;
import io.massifdb.sqlengine.state.notification.NotificationRequests;
import io.massifdb.sqlengine.statement.cursor.CursorCommands;
import io.massifdb.sqlengine.statement.ddl.DdlCommit;
import io.massifdb.sqlengine.statement.ddl.TemporaryTables;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlengine.transaction.notification.SessionNotifications;
import io.massifdb.txnlayer.ConditionFailedException;
import java.util.List;

/// Commits the session's transaction, with all that must come before and after: held cursors, ON
/// COMMIT of temporary tables, deferred checks, DDL and notifications.
public final class SessionCommit {
  private final SessionContext session;
  private final CatalogStore catalogStore;
  private final ClusterBackends backends;
  private final SessionTransaction transaction;

  private final Runnable commitBegins;
  private final CursorCommands cursors;
  private final TemporaryTables temporary;
  private final DeferredChecks deferred;
  private final DdlCommit ddl;
  private final SessionNotifications notifications;

  public SessionCommit(
      SessionContext session,
      CatalogStore catalogStore,
      ClusterBackends backends,
      SessionTransaction transaction,
      Runnable commitBegins,
      CursorCommands cursors,
      TemporaryTables temporary,
      DeferredChecks deferred,
      DdlCommit ddl,
      SessionNotifications notifications) {
    this.session = session;
    this.catalogStore = catalogStore;
    this.backends = backends;
    this.transaction = transaction;

    this.commitBegins = commitBegins;
    this.cursors = cursors;
    this.temporary = temporary;
    this.deferred = deferred;
    this.ddl = ddl;
    this.notifications = notifications;
  }

  public void commitImplicit() {
    transaction.locks().releaseUnused();
    if (transaction.status().isImplicit()) {
      cursors.holdAll();
      commit();
    }
  }

  /// Commits, and finishes the work that DDL left for after the commit.
  public void commit() {
    // A failed commit undoes SET LOCAL ROLE, so its error is filtered for the role noted here.
    String user = session.user().current();
    boolean trusted = session.user().isTrusted();
    try {
      commitAndPublish();
    } catch (SqlException | ConditionFailedException e) {
      CatalogSnapshot catalog = catalogStore.latest();
      throw ErrorDetails.visible(
          StatementErrors.sql(e, catalog, EvaluationContext.NONE),
          () -> Rights.of(catalog, user, trusted));
    }
  }

  private void failIfForced() {
    if (transaction.status().inBlock()
        && transaction.kv().hasWritten()
        && backends.local().forcedConflicts().take()) {
      throw new SqlException(
          SqlState.SERIALIZATION_FAILURE,
          "could not serialize access due to concurrent update",
          "The failure was forced by failNextCommits.",
          "The transaction might succeed if retried.");
    }
  }

  private void commitAndPublish() {
    commitBegins.run();
    List<NotificationRequests.Request> requests;
    boolean readOnly = transaction.characteristics().isReadOnly();
    try {
      deferred.run(); // its triggers may read the temporary tables
      temporary.beforeCommit();
      failIfForced();
      ddl.beforeCommit();
      requests = transaction.deferred().notifications().all();
      notifications.beforeCommit(requests);
    } catch (RuntimeException e) {
      transaction.endAttempt();
      throw e;
    }
    SessionTransaction.Committed committed = transaction.commit();

    if (committed.ddl() != null) {
      ddl.afterCommit(committed);
    }
    notifications.afterCommit(requests, readOnly);
  }
}
