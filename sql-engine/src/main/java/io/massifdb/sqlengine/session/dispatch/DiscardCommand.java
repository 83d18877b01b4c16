package io.massifdb.sqlengine.session.dispatch;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlengine.execution.plan.PreparedStatement;
import io.massifdb.sqlengine.execution.portal.Portals;
import io.massifdb.sqlengine.session.resources.SessionResources;
import io.massifdb.sqlengine.statement.commit.SessionCommit;
import io.massifdb.sqlengine.statement.ddl.TemporaryTables;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import java.util.Map;

/// DISCARD: returns a session, or a part of it, to its state at the start.
public final class DiscardCommand {
  private final SessionContext session;
  private final BlockStatus status;
  private final SessionResources resources;
  private final Map<String, PreparedStatement> statements;
  private final Portals portals;
  private final SessionCommit commit;
  private final TemporaryTables temporary;

  public DiscardCommand(
      SessionContext session,
      BlockStatus status,
      SessionResources resources,
      Map<String, PreparedStatement> statements,
      Portals portals,
      SessionCommit commit,
      TemporaryTables temporary) {
    this.session = session;
    this.status = status;
    this.resources = resources;
    this.statements = statements;
    this.portals = portals;
    this.commit = commit;
    this.temporary = temporary;
  }

  void run(String what) {
    if (what.equals("all")) {
      if (status.inBlock()) {
        throw new SqlException(
            SqlState.ACTIVE_SQL_TRANSACTION, "DISCARD ALL cannot run inside a transaction block");
      }
      status.ensure();
      portals.closeAll();
      statements.clear();
      session.settings().resetAll();
      session.user().setSession(null, false);
      resources.advisoryLocks().unlockAll();
      resources.notifications().unlistenAll();
    }
    if (what.equals("all") || what.equals("sequences")) {
      resources.sequences().discard();
    }
    if (what.equals("all") || what.equals("temp") || what.equals("temporary")) {
      if (status.inBlock()) {
        throw new SqlException(
            SqlState.ACTIVE_SQL_TRANSACTION, "DISCARD TEMP cannot run inside a transaction block");
      }
      if (status.isImplicit()) {
        commit.commit();
      }
      temporary.drop();
    }
  }
}
