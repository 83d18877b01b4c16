package io.massifdb.sqlengine.statement.commit;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.sqlengine.execution.DeferredChecks;
import io.massifdb.sqlengine.execution.TransactionOpener;
import io.massifdb.sqlengine.execution.portal.Portals;
import io.massifdb.sqlengine.state.settings.SessionSettings;
import io.massifdb.sqlengine.statement.cursor.CursorCommands;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlengine.transaction.SnapshotSharing;
import io.massifdb.sqlfrontend.tree.AsOf;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// BEGIN, COMMIT, ROLLBACK, savepoints, SET TRANSACTION, SET CONSTRAINTS and LOCK TABLE.
public final class TransactionCommands {
  private final ResultSink results;
  private final SessionTransaction transaction;
  private final SessionSettings settings;
  private final TransactionOpener opener;
  private final SessionCommit sessionCommit;
  private final Portals portals;
  private final CursorCommands cursors;
  private final DeferredChecks deferredChecks;
  private final TableLocks tableLocks;
  private final SnapshotSharing snapshots;

  public TransactionCommands(
      ResultSink results,
      SessionTransaction transaction,
      SessionSettings settings,
      TransactionOpener opener,
      SessionCommit sessionCommit,
      Portals portals,
      CursorCommands cursors,
      DeferredChecks deferredChecks,
      TableLocks tableLocks,
      SnapshotSharing snapshots) {
    this.results = results;
    this.transaction = transaction;
    this.settings = settings;
    this.opener = opener;
    this.sessionCommit = sessionCommit;
    this.portals = portals;
    this.cursors = cursors;
    this.deferredChecks = deferredChecks;
    this.tableLocks = tableLocks;
    this.snapshots = snapshots;
  }

  public void begin(Utility.Begin statement, @Nullable AsOf asOf) {
    if (transaction.status().inBlock()) {
      results.notice("WARNING", "25001", "there is already a transaction in progress");
    } else {
      transaction.status().beginBlock(statement.modes());
      readPast(asOf);
    }
  }

  private void readPast(@Nullable AsOf asOf) {
    if (asOf != null) {
      opener.readPast(asOf);
      // Open it now, so that an invalid time fails this statement.
      transaction.kv().open();
    }
  }

  /// Runs COMMIT or ROLLBACK. Outside a block it applies to the earlier statements of the same
  /// query text.
  public void end(boolean commit, boolean chain) {
    if (chain) {
      requireBlock(commit ? "COMMIT AND CHAIN" : "ROLLBACK AND CHAIN");
    } else if (!transaction.status().inBlock()) {
      results.notice("WARNING", "25P01", "there is no transaction in progress");
    }
    Utility.TransactionModes modes = transaction.characteristics().modes();
    if (commit && !transaction.status().isFailed()) {
      cursors.holdAll();
      portals.closeUnheld();
      sessionCommit.commit();
      results.commandComplete("COMMIT");
    } else {
      portals.closeUnheld();
      transaction.rollback();
      results.commandComplete("ROLLBACK");
    }
    if (chain) {
      transaction.status().beginBlock(modes);
    }
  }

  public void savepoint(String name) {
    requireBlock("SAVEPOINT");
    transaction.savepoints().create(name, portals.closerOfNew());
  }

  public void release(String name) {
    requireBlock("RELEASE SAVEPOINT");
    transaction.savepoints().release(name);
  }

  public void rollbackTo(String name) {
    requireBlock("ROLLBACK TO SAVEPOINT");
    transaction.savepoints().rollbackTo(name);
  }

  public void setTransaction(Utility.SetTransaction set, @Nullable AsOf asOf) {
    Utility.TransactionModes modes = set.modes();
    if (set.session()) {
      if (asOf != null) {
        throw new SqlException(
            SqlState.FEATURE_NOT_SUPPORTED, "AS OF SYSTEM TIME concerns one transaction");
      }
      transaction.status().ensure();
      String isolation = modes.isolation();
      Boolean readOnly = modes.readOnly();
      if (isolation != null) {
        settings.set("default_transaction_isolation", isolation, false);
      }
      if (readOnly != null) {
        settings.set("default_transaction_read_only", readOnly ? "on" : "off", false);
      }
    } else if (transaction.status().inBlock()) {
      transaction.characteristics().setModes(modes);
      readPast(asOf);
    } else {
      results.notice("WARNING", "25P01", "SET TRANSACTION can only be used in transaction blocks");
    }
    String snapshot = set.snapshot();
    if (snapshot != null) {
      snapshots.importSnapshot(snapshot);
    }
  }

  public void setConstraints(List<SqlIdentifier> names, boolean deferred) {
    if (transaction.status().inBlock()) {
      deferredChecks.set(Each.map(names, it -> it.names), deferred);
    } else {
      results.notice("WARNING", "25P01", "SET CONSTRAINTS can only be used in transaction blocks");
    }
  }

  public void lockTable(Utility.LockTable lock) {
    requireBlock("LOCK TABLE");
    tableLocks.take(lock);
  }

  private void requireBlock(String command) {
    if (!transaction.status().inBlock()) {
      throw new SqlException(
          SqlState.NO_ACTIVE_SQL_TRANSACTION, command + " can only be used in transaction blocks");
    }
  }
}
