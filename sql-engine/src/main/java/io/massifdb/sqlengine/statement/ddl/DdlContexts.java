package io.massifdb.sqlengine.statement.ddl;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.cluster.version.ClusterVersion;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.sqlengine.execution.InternalExecutor;
import io.massifdb.sqlengine.state.authorization.AccessRule;
import io.massifdb.sqlengine.state.authorization.Authorizer;
import io.massifdb.sqlengine.state.plancache.StatementPlanner;
import io.massifdb.sqlengine.statement.ddl.rows.DdlValues;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlengine.transaction.CatalogView;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlengine.transaction.sequence.SessionSequences;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;

/// Creates the [DdlContext] of DDL and commands: the user, and the catalog in which names resolve.
public final class DdlContexts {
  private final SessionContext session;
  private final CatalogStore catalogStore;
  private final StatementPlanner planner;
  private final ClusterVersion version;
  private final BlockStatus status;
  private final CatalogView catalogView;
  private final InternalExecutor ownStatements;
  private final SessionSequences sequences;

  public DdlContexts(
      SessionContext session,
      CatalogStore catalogStore,
      StatementPlanner planner,
      ClusterVersion version,
      BlockStatus status,
      CatalogView catalogView,
      InternalExecutor ownStatements,
      SessionSequences sequences) {
    this.session = session;
    this.catalogStore = catalogStore;
    this.planner = planner;
    this.version = version;
    this.status = status;
    this.catalogView = catalogView;
    this.ownStatements = ownStatements;
    this.sequences = sequences;
  }

  DdlContext of(CatalogSnapshot catalog) {
    return of(catalog, session.searchPath().forDefinitions());
  }

  /// For work outside the session's transaction. Reading the search path would lease that
  /// transaction's catalog.
  DdlContext withoutSearchPath(CatalogSnapshot catalog) {
    return of(catalog, List.of());
  }

  private DdlContext of(CatalogSnapshot catalog, List<String> searchPath) {
    return new DdlContext(
        catalog,
        session.databaseId(),
        session.user().current(),
        session.user().session(),
        searchPath,
        catalogStore::newId,
        new DdlValues(session, catalogView, planner, ownStatements, version, sequences),
        () -> session.searchPath().makeTemporarySchema(catalogStore::newId),
        false,
        session.user().isTrusted());
  }

  /// Returns a context with the transaction's catalog, opening a transaction if needed.
  public DdlContext current() {
    status.ensure();
    return of(catalogView.catalog());
  }

  /// The rights must be checked in the catalog in which the statement will find its tables.
  private void moveToFind(List<SqlIdentifier> tables) {
    status.ensure();
    tables.forEach(session.searchPath()::moveToFind);
  }

  /// Throws 42501 unless the user may run the statement. The planner does not see such statements.
  public void authorize(Statement statement, AccessRule rule) {
    if (statement instanceof Utility.LockTable lock) {
      moveToFind(lock.tables());
    } else if (statement instanceof Utility.CheckTable check) {
      moveToFind(check.tables());
    }
    Authorizer.check(
        rule,
        () -> {
          status.ensure();
          CatalogSnapshot today = session.user().rights().catalog();
          // These two name tables in the transaction's catalog, which may be past, and check
          // current rights on each table themselves.
          boolean namesTables =
              statement instanceof Utility.LockTable || statement instanceof Utility.CheckTable;
          return of(namesTables ? catalogView.catalog() : today);
        });
  }
}
