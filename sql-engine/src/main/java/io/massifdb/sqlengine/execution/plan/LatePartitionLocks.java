package io.massifdb.sqlengine.execution.plan;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.ddl.lease.StaleCatalogException;
import io.massifdb.ddl.lock.LockMode;
import io.massifdb.ddl.lock.LockName;
import io.massifdb.ddl.lock.LockRequest;
import io.massifdb.execution.context.PartitionAccess;
import io.massifdb.planner.dml.References;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.ReferenceCheck;
import io.massifdb.sqlengine.state.plancache.PlanLocks;
import io.massifdb.sqlengine.state.plancache.PlanSource;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import java.util.IdentityHashMap;
import java.util.List;

/// Locks partitions and referenced tables for one run of a plan, as its rows reach them.
///
/// Until then another transaction may alter a leaf partition. The statement cannot be restarted
/// (COPY has already consumed input), so it is planned again and takes only that leaf's part from
/// the new plan.
final class LatePartitionLocks implements PartitionAccess {
  private final PlannedStatement plan;
  private final SessionPlans plans;
  private final SessionTransaction transaction;
  private final IdentityHashMap<PhysicalPlan, PlannedStatement> replanned =
      new IdentityHashMap<>(1);
  private final IdentityHashMap<ReferenceCheck, ReferenceCheck> checks = new IdentityHashMap<>(1);
  private PlannedStatement newest;

  LatePartitionLocks(PlannedStatement plan, SessionPlans plans, SessionTransaction transaction) {
    this.plan = plan;
    this.plans = plans;
    this.transaction = transaction;
    this.newest = plan;
  }

  @Override
  public PhysicalPlan.PartitionedWrite open(PhysicalPlan.PartitionedWrite write, long tableId) {
    PlannedStatement owner = replanned.getOrDefault(write, plan);
    PlanSource source = owner.locks().source();
    if (source == null) {
      return write;
    }
    LockRequest lock = LockName.object(tableId).in(LockMode.ROW_EXCLUSIVE);
    transaction.locks().takeInStatement(List.of(lock));
    if (owner.catalogVersion() == transaction.catalog().version()
        || transaction.locks().isUnchangedSince(source.catalog(), lock)) {
      return write;
    }
    while (newest.catalogVersion() != transaction.catalog().version()) {
      newest = plans.again(source);
      PlanLocks.routedWrites(newest.plan()).forEach(it -> replanned.put(it, newest));
      transaction.locks().takeInStatement(newest.locks().withoutLeaves().tables());
    }
    return counterpart(owner, write);
  }

  @SuppressWarnings("ReferenceEquality")
  private PhysicalPlan.PartitionedWrite counterpart(
      PlannedStatement owner, PhysicalPlan.PartitionedWrite write) {
    long place = PlanLocks.routedWrites(owner.plan()).takeWhile(it -> it != write).count();
    return PlanLocks.routedWrites(newest.plan())
        .skip(place)
        .findFirst()
        .filter(it -> it.table().tableId() == write.table().tableId())
        .orElseThrow(() ->
            new StaleCatalogException(
                "a name in the statement now refers to another table", write.table().tableId()));
  }

  @Override
  public boolean keepAttached(long leafId, long tableId) {
    return transaction.locks().keepAttached(leafId, tableId);
  }

  @Override
  public ReferenceCheck lockParent(TableLayout child, ReferenceCheck check, boolean waits) {
    return checks.computeIfAbsent(
        check,
        _ -> {
          transaction.locks().lockReferenced(check.parent().tableId(), waits);
          CatalogSnapshot catalog = transaction.catalog();
          return transaction.schema().isInDdl() || plan.catalogVersion() == catalog.version()
              ? check
              : References.renewed(check, child, catalog)
                  .orElseThrow(() ->
                      new StaleCatalogException(
                          "a foreign key was changed by another transaction", child.tableId()));
        });
  }

  @Override
  public void awaitParent(ReferenceCheck check) {
    transaction.locks().await(LockName.object(check.parent().tableId()).in(LockMode.ROW_SHARE));
  }
}
