package io.massifdb.sqlengine.statement.commit;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.admission.StopSignal;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.sqlengine.execution.DeferredChecks;
import io.massifdb.sqlengine.execution.portal.Portals;
import io.massifdb.sqlengine.state.StatementErrors;
import io.massifdb.sqlengine.state.authorization.Authorizer;
import io.massifdb.sqlengine.state.authorization.ErrorDetails;
import io.massifdb.sqlengine.state.prepared.PreparedTransactions;
import io.massifdb.sqlengine.state.settings.SettingDefinition;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlfrontend.tree.Utility;
import io.massifdb.sqllocks.lock.LockName;
import io.massifdb.sqllocks.lock.LockOwner;
import io.massifdb.sqllocks.prepared.PreparedEntry;
import io.massifdb.sqllocks.prepared.PreparedList;
import io.massifdb.txnlayer.CommitAmbiguousException;
import io.massifdb.txnlayer.ConditionFailedException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// PREPARE TRANSACTION, COMMIT PREPARED and ROLLBACK PREPARED.
public final class TwoPhaseCommands {
  private static final int GID_BYTES_MAX = 199;

  private final SessionContext session;
  private final PreparedTransactions prepared;
  private final CatalogStore catalogStore;

  private final Clock clock;
  private final ResultSink results;
  private final SessionTransaction transaction;
  private final DeferredChecks deferred;
  private final Portals portals;

  public TwoPhaseCommands(
      SessionContext session,
      PreparedTransactions prepared,
      CatalogStore catalogStore,
      Clock clock,
      ResultSink results,
      SessionTransaction transaction,
      DeferredChecks deferred,
      Portals portals) {
    this.session = session;
    this.prepared = prepared;
    this.catalogStore = catalogStore;

    this.clock = clock;
    this.results = results;
    this.transaction = transaction;
    this.deferred = deferred;
    this.portals = portals;
  }

  /// Ends the session's transaction in any case. Outside a block it applies to the earlier
  /// statements of the same query text.
  public void prepare(Utility.PrepareTransaction statement) {
    BlockStatus status = transaction.status();
    if (!status.inBlock()) {
      results.notice("WARNING", "25P01", "there is no transaction in progress");
    }
    if (status.isFailed() || (!status.inBlock() && transaction.schema().isUntouched())) {
      portals.closeUnheld();
      transaction.rollback();
      results.commandComplete("ROLLBACK");
      return;
    }
    // A failure undoes SET LOCAL ROLE, so its error is filtered for the role noted here.
    String user = session.user().current();
    boolean trusted = session.user().isTrusted();
    try {
      prepareAs(user, statement.gid());
    } catch (CommitAmbiguousException e) {
      throw unknown("is prepared", statement.gid(), e);
    } catch (SqlException | ConditionFailedException e) {
      CatalogSnapshot catalog = catalogStore.latest();
      throw ErrorDetails.visible(
          StatementErrors.sql(e, catalog, EvaluationContext.NONE),
          () -> Rights.of(catalog, user, trusted));
    } finally {
      portals.closeUnheld();
      if (!status.isIdle()) {
        transaction.endAttempt();
      }
    }

    results.commandComplete(statement.tag());
  }

  private void prepareAs(String user, String gid) {

    deferred.run();
    requirePreparable();
    int max = requireValid(gid);
    portals.closeUnheld();
    long ownerId = transaction.schema().committed().role(user).map(RoleDescriptor::id).orElse(0L);
    List<PreparedList.Listed> added = new ArrayList<>();
    try {
      transaction.prepare((token, locks) -> {
        added.add(
            prepared.add(
                new PreparedEntry(
                    gid,
                    token,
                    transaction.kv().id().toPrepare(token.id()),
                    session.databaseId(),
                    ownerId,
                    user,
                    clock.wallMillis() * 1000,
                    locks),
                max));
        return added.getFirst().stored();
      });
    } catch (RuntimeException e) {
      if (!(e instanceof CommitAmbiguousException)) {
        added.forEach(prepared::remove);
      }
      throw e;
    }
  }

  /// Refuses what only this session could finish.
  private void requirePreparable() {
    portals.forEachToHold(_ -> {
      throw refused("created a cursor WITH HOLD");
    });
    LockOwner locks = transaction.locks().owner();
    CatalogSnapshot catalog = transaction.schema().catalog();
    if (Each.any(locks.since(0), it -> isTemporary(it.name(), catalog))) {
      throw refused("operated on temporary objects");
    }
    if (transaction.kv().isExported()) {
      throw refused("exported snapshots");
    }
    if (!transaction.deferred().notifications().all().isEmpty()) {
      throw refused("executed LISTEN, UNLISTEN, or NOTIFY");
    }
    if (transaction.schema().hasOwnSchemaChanges() || transaction.status().changesDefinitions()) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "cannot PREPARE a transaction that has changed the schema",
          "That includes TRUNCATE, and changes of roles, privileges and subscriptions.",
          "Run such statements in a transaction of their own.");
    }
    if (locks.sharesLockWithSession()) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "cannot PREPARE while holding both session-level and transaction-level locks on the same"
              + " object");
    }
  }

  private static boolean isTemporary(LockName lock, CatalogSnapshot catalog) {
    return lock.kind() == LockName.Kind.OBJECT
        && catalog
            .relation(lock.id())
            .flatMap(it -> catalog.schema(it.schemaId()))
            .filter(SchemaDescriptor::isTemporary)
            .isPresent();
  }

  private static SqlException refused(String what) {
    return new SqlException(
        SqlState.FEATURE_NOT_SUPPORTED, "cannot PREPARE a transaction that has " + what);
  }

  /// Returns how many transactions may be prepared.
  private int requireValid(String gid) {
    if (gid.getBytes(StandardCharsets.UTF_8).length > GID_BYTES_MAX) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE, "transaction identifier \"" + gid + "\" is too long");
    }
    int max = Integer.parseInt(session.settings().get(SettingDefinition.MAX_PREPARED));
    if (max == 0) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "prepared transactions are disabled",
          null,
          "Set the cluster setting " + PreparedTransactions.MAX.name() + " to a nonzero value.");
    }
    return max;
  }

  public void finish(Utility.FinishPrepared statement) {
    if (transaction.status().inBlock() || !transaction.schema().isUntouched()) {
      throw new SqlException(
          SqlState.ACTIVE_SQL_TRANSACTION,
          statement.tag() + " cannot run inside a transaction block");
    }
    transaction.status().ensure();
    PreparedList.Listed listed = prepared.find(statement.gid());
    if (listed != null) {
      requireOwn(listed.entry());
    }
    try (var _ = Work.stoppedOnlyBy(StopSignal.NEVER)) {
      if (listed == null || !prepared.finish(listed, statement.commit())) {
        throw new SqlException(
            SqlState.UNDEFINED_OBJECT,
            "prepared transaction with identifier \"" + statement.gid() + "\" does not exist");
      }
    } catch (CommitAmbiguousException e) {
      throw unknown("has ended", statement.gid(), e);
    }
  }

  private void requireOwn(PreparedEntry entry) {
    Authorizer.checkFinishPrepared(session.user().rights(), entry.ownerId());
    // A database can go while its last transaction is being prepared, which must not stay for ever.
    if (entry.databaseId() != session.databaseId()
        && catalogStore.loadNewest().database(entry.databaseId()).isPresent()) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "prepared transaction belongs to another database",
          null,
          "Connect to the database where the transaction was prepared to finish it.");
    }
  }

  private static SqlException unknown(String what, String gid, CommitAmbiguousException cause) {
    return new SqlException(
        SqlState.STATEMENT_COMPLETION_UNKNOWN,
        "it is not known whether transaction \"" + gid + "\" " + what,
        cause.text(),
        "Look for it in pg_prepared_xacts.");
  }
}
