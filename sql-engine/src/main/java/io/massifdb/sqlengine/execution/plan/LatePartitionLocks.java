package io.massifdb.sqlengine.execution.plan;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.execution.context.PartitionAccess;
import io.massifdb.expression.collect.Each;
import io.massifdb.planner.dml.References;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.ReferenceCheck;
import io.massifdb.sqlengine.state.plancache.PlanLocks;
import io.massifdb.sqlengine.state.plancache.PlanSource;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlengine.transaction.CatalogView;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.sqlengine.transaction.TransactionLocks;
import io.massifdb.sqllocks.lease.StaleCatalogException;
import io.massifdb.sqllocks.lock.LockMode;
import io.massifdb.sqllocks.lock.LockName;
import io.massifdb.sqllocks.lock.LockRequest;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Locks partitions and referenced tables for one run of a plan, as its rows reach them.
///
/// Until then another transaction may alter a leaf partition. The statement cannot be restarted
/// (COPY has already consumed input), so it is planned again and takes only that leaf's part from
/// the new plan.
final class LatePartitionLocks implements PartitionAccess {
  private final PlannedStatement plan;
  private final SessionPlans plans;
  private final CatalogView catalogView;
  private final TransactionLocks locks;
  private final IdentityHashMap<PhysicalPlan, PlannedStatement> replanned =
      new IdentityHashMap<>(1);
  private final IdentityHashMap<ReferenceCheck, Renewed> checks = new IdentityHashMap<>(1);

  /// A read of the past relies on no lock.
  private final boolean readsPast;

  private PlannedStatement newest;

  /// A check as it is under one version of the catalog.
  private record Renewed(ReferenceCheck check, long catalogVersion) {}

  LatePartitionLocks(
      PlannedStatement plan,
      SessionPlans plans,
      KvTransaction kv,
      CatalogView catalogView,
      TransactionLocks locks) {
    this.plan = plan;
    this.plans = plans;
    this.catalogView = catalogView;
    this.locks = locks;
    this.newest = plan;
    this.readsPast = kv.readsPast();
  }

  /// The run has locked the partitions that it expected to read. It reads others only if it changes
  /// a setting that prunes, or in the query of a check.
  @Override
  public void read(PhysicalPlan partition) {
    PlanSource source = plan.locks().source();
    if (source != null && !readsPast) {
      PlanLocks.scanned(partition).forEach(id -> lockIfUnexpected(id, source.catalog()));
    }
  }

  private void lockIfUnexpected(long leafId, CatalogSnapshot planned) {
    LockRequest ofLeaf = plan.locks().late(leafId);
    if (ofLeaf == null || locks.owner().holds(ofLeaf)) {
      return;
    }
    List<LockRequest> path =
        PartitionTree.lineage(planned, planned.table(leafId).orElseThrow()).reversed().stream()
            .flatMap(it -> Stream.ofNullable(plan.locks().late(it.id())))
            .toList();
    locks.takeInStatement(locks.withPartitionLists(path));
    if (plan.catalogVersion() != catalogView.catalog().version()
        && !Each.all(path, it -> locks.isUnchangedSince(planned, it))) {
      throw new StaleCatalogException("a table was changed by another transaction", leafId);
    }
  }

  @Override
  public PhysicalPlan.PartitionedWrite open(PhysicalPlan.PartitionedWrite write, long tableId) {
    PlannedStatement owner = replanned.getOrDefault(write, plan);
    PlanSource source = owner.locks().source();
    if (source == null) {
      return write;
    }
    LockRequest lock = LockName.object(tableId).in(LockMode.ROW_EXCLUSIVE);
    locks.takeInStatement(locks.withPartitionLists(List.of(lock)));
    if (owner.catalogVersion() == catalogView.catalog().version()
        || locks.isUnchangedSince(source.catalog(), lock)) {
      return write;
    }
    while (newest.catalogVersion() != catalogView.catalog().version()) {
      newest = plans.again(source);
      PlanLocks.routedWrites(newest.plan()).forEach(it -> replanned.put(it, newest));
      locks.takeInStatement(newest.locks().withoutLeaves().tables());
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
    return locks.keepAttached(leafId, tableId);
  }

  @Override
  public ReferenceCheck lockParent(
      TableLayout child,
      ReferenceCheck check,
      Function<ReferenceCheck, Set<Long>> partitions,
      boolean waits) {
    long parent = check.parent().tableId();
    if (!checks.containsKey(check)) {
      var _ = locks.lockReferenced(parent, List.of(), waits);
    }
    ReferenceCheck current = current(check, child);
    while (current.partitions() != null
        && !locks.lockReferenced(parent, partitions.apply(current), waits)) {
      current = current(check, child);
    }
    return current;
  }

  /// Once a table without partitions is locked, its check stays valid under later catalogs.
  private ReferenceCheck current(ReferenceCheck planned, TableLayout child) {
    CatalogSnapshot catalog = catalogView.catalog();
    Renewed known = checks.get(planned);
    if (known != null
        && (known.check.partitions() == null || known.catalogVersion == catalog.version())) {
      return known.check;
    }
    ReferenceCheck check =
        catalogView.isInDdl() || plan.catalogVersion() == catalog.version()
            ? planned
            : References.renewed(planned, child, catalog)
                .orElseThrow(() ->
                    new StaleCatalogException(
                        "a foreign key was changed by another transaction", child.tableId()));
    checks.put(planned, new Renewed(check, catalog.version()));
    return check;
  }

  @Override
  public void awaitParent(ReferenceCheck check) {
    locks.await(LockName.object(check.parent().tableId()).in(LockMode.ROW_SHARE));
  }
}
