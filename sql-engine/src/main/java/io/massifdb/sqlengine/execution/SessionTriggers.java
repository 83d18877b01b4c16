package io.massifdb.sqlengine.execution;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.execution.reference.KeyEvents;
import io.massifdb.execution.spill.Workspace;
import io.massifdb.execution.trigger.TriggerCall;
import io.massifdb.execution.trigger.TriggerSession;
import io.massifdb.execution.trigger.TriggerSite;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.kvapi.Key;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.Routing;
import io.massifdb.sqlengine.execution.routine.TriggerFunction;
import io.massifdb.sqlengine.state.authorization.RunAs;
import io.massifdb.sqlengine.transaction.CatalogView;
import io.massifdb.sqlengine.transaction.DeferredReferences;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.sqlengine.transaction.TransactionLocks;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqllocks.lock.LockMode;
import io.massifdb.sqllocks.lock.LockRequest;
import io.massifdb.txnlayer.IsolationLevel;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Calls trigger functions in the session's transaction.
public final class SessionTriggers implements TriggerSession {
  private static final int COUNTERS = 64;

  private final SessionContext session;
  private final KvTransaction kv;
  private final CatalogView catalogView;
  private final TransactionLocks transactionLocks;
  private final DeferredReferences deferredReferences;
  private final PlanExecutor executor;
  private final BusyTables busy = new BusyTables();
  private @Nullable TriggerTimes times;

  /// The value of `writes` at the last write to each table, indexed by a hash of the table id.
  private final long[] lastWrites = new long[COUNTERS];

  private long writes;

  public SessionTriggers(
      SessionContext session,
      KvTransaction kv,
      CatalogView catalogView,
      TransactionLocks transactionLocks,
      DeferredReferences deferredReferences,
      PlanExecutor executor) {
    this.session = session;
    this.kv = kv;
    this.catalogView = catalogView;
    this.transactionLocks = transactionLocks;
    this.deferredReferences = deferredReferences;
    this.executor = executor;
  }

  @Override
  public boolean isReplica() {
    return session.settings().get("session_replication_role").equals("replica");
  }

  @Override
  public Owner queuingRole() {
    return Owner.named(session.user().current()).byId(catalogView.catalog());
  }

  public void statementBegins(List<LockRequest> locks) {
    for (int i = 0; i < locks.size(); i++) {
      if (locks.get(i).mode() == LockMode.ROW_EXCLUSIVE) {
        lastWrites[Math.floorMod(locks.get(i).name().id(), COUNTERS)] = ++writes;
      }
    }
  }

  /// Stronger isolation levels lock a parent row at once, since their snapshot would not show its
  /// later removal.
  @Override
  public boolean defersParents(long keyOid, ForeignKey.Timing timing) {
    return deferredReferences.isDeferred(keyOid, timing)
        && kv.open().isolation() == IsolationLevel.READ_COMMITTED;
  }

  @Override
  public boolean failIfGone(List<Key> parents, Supplier<SqlException> violation) {
    return kv.open().checks().failIfGone(parents, violation);
  }

  @Override
  public void noteUnlocked(
      long keyOid, List<SqlType> types, @Nullable Object[] values, Workspace workspace) {
    deferredReferences
        .unlocked()
        .group(keyOid, KeyEvents.Kind.MISSING, types, workspace)
        .add(values);
  }

  @Override
  public long writes() {
    return writes;
  }

  @Override
  public void noteWrite(long tableId, long began) {
    int counter = Math.floorMod(tableId, COUNTERS);
    lastWrites[counter] = Math.max(lastWrites[counter], began);
  }

  @Override
  public long lastWriteTo(long tableId) {
    return lastWrites[Math.floorMod(tableId, COUNTERS)];
  }

  @Override
  public @Nullable RecordValue call(TriggerCall call) {
    TriggerTimes measured = times;
    return measured == null
        ? invoke(call)
        : measured.<@Nullable RecordValue>measure(call.site(), () -> invoke(call));
  }

  /// Runs a statement and records the time that its triggers take.
  public void measuring(TriggerTimes into, Runnable statement) {
    TriggerTimes before = times;
    times = into;
    try {
      statement.run();
    } finally {
      times = before;
    }
  }

  private @Nullable RecordValue invoke(TriggerCall call) {
    Owner role = call.site().role();
    return role == null || role.name(catalogView.catalog()).equals(session.user().current())
        ? runFunction(call)
        : session.user().<@Nullable RecordValue>as(role, () -> runFunction(call));
  }

  private @Nullable RecordValue runFunction(TriggerCall call) {
    int depth = session.statement().triggerDepth();
    session.statement().setTriggerDepth(depth + 1);
    busy.enter(call.site().table().tableId());
    try {
      long function = call.trigger().action().functionId();
      if (function != 0) {
        return executor
            .routines()
            .<@Nullable RecordValue>enter(function, it -> ((TriggerFunction) it).fire(call));
      }
      return BuiltInTriggers.call(
          Objects.requireNonNull(call.trigger().action().builtIn()), call, executor);
    } finally {
      busy.leave();
      session.statement().setTriggerDepth(depth);
    }
  }

  @Override
  public void using(PhysicalPlan.Mutation write, Runnable work) {
    // A busy table stands for its partitions, but not for its heirs: a trigger of an INSERT may
    // create
    // and index those.
    Collection<Long> ids =
        write instanceof PhysicalPlan.PartitionedWrite it && it.routing() instanceof Routing.Target
            ? it.leaves().keySet()
            : List.of(write.table().tableId());
    ids.forEach(busy::enter);
    try {
      work.run();
    } finally {
      ids.forEach(_ -> busy.leave());
    }
  }

  /// Throws 55006 if the catalog change affects a busy table.
  public void requireIdle(String command, CatalogSnapshot before, CatalogSnapshot after) {
    busy.requireUnchanged(command, before, after, deferredReferences.triggers().tables());
    BusyTables.requireNoPendingKeys(
        command,
        before,
        after,
        key ->
            new DeferredParents(
                    kv,
                    transactionLocks,
                    deferredReferences,
                    before,
                    executor.evaluation(List.of()))
                .isPending(key));
  }

  /// Runs a deferred trigger call, unless its trigger was dropped in the meantime.
  public void callDeferred(TriggerCall call) {
    TableDescriptor table = catalogView.catalog().table(call.site().table().tableId()).orElse(null);
    if (table != null && table.triggers().has(call.trigger().oid())) {
      var _ =
          call(
              new TriggerCall(
                  present(call.site(), table), call.oldRow(), call.newRow(), List.of()));
    }
  }

  /// The table, its schema, its columns or the trigger may have been renamed since the call was
  /// deferred.
  private TriggerSite present(TriggerSite site, TableDescriptor table) {
    String schema = catalogView.catalog().schema(table.schemaId()).orElseThrow().name();
    if (table.version() == site.table().version() && schema.equals(site.table().schemaName())) {
      return site;
    }
    Trigger trigger =
        Each.filter(table.triggers().list(), it -> it.oid() == site.trigger().oid()).getFirst();
    return new TriggerSite(
        trigger,
        site.event(),
        TableLayout.of(table, schema),
        SqlType.row(CatalogTypes.rowType(table)),
        site.role());
  }

  public void fireForTruncate(List<TableDescriptor> tables, Trigger.Time time) {
    for (TableDescriptor table : tables) {
      for (Trigger trigger : table.triggers().list()) {
        if (trigger.time() == time
            && trigger.events().contains(Trigger.Event.TRUNCATE)
            && trigger.mode().firesIn(isReplica())
            && holds(trigger)) {
          TableLayout layout =
              TableLayout.of(
                  table, catalogView.catalog().schema(table.schemaId()).orElseThrow().name());
          TriggerSite site =
              new TriggerSite(
                  trigger,
                  Trigger.Event.TRUNCATE,
                  layout,
                  SqlType.row(CatalogTypes.rowType(table)),
                  null);
          var _ = call(new TriggerCall(site, null, null, List.of()));
        }
      }
    }
  }

  /// The WHEN of a statement trigger reads no column.
  private boolean holds(Trigger trigger) {
    String query = trigger.conditionSql();
    return query == null
        || executor.internal().define(RunAs.CALLER, "SELECT WHERE " + Trigger.conditionOf(query))
            > 0;
  }
}
