package io.massifdb.sqlengine.plancache;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.lock.LockMode;
import io.massifdb.ddl.lock.LockName;
import io.massifdb.ddl.lock.LockRequest;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.sqlfrontend.bind.Access;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/// The locks that a query or DML statement takes, with the target of a change first.
///
/// @param withPartitionLists the same, and the lists of partitions that the plan relies on
public record PlanLocks(List<LockRequest> tables, List<LockRequest> withPartitionLists) {
  /// @param lookedUp the tables that the planner asked for, which may be more than the plan uses
  static PlanLocks of(
      PhysicalPlan plan, List<Access> accesses, Set<Long> lookedUp, CatalogSnapshot catalog) {
    Map<Long, LockMode> modes = new LinkedHashMap<>();
    Set<Long> reached = new HashSet<>();
    BiConsumer<Long, LockMode> add =
        (id, mode) ->
            catalog.table(id).stream()
                .flatMap(it -> PartitionTree.subtree(catalog, it).stream())
                .filter(it -> it.id() == id || it.isPartitioned() || reached.contains(it.id()))
                .forEach(it -> modes.merge(it.id(), mode, LockMode::with));
    if (lookedUp.size() > 1) {
      addReached(plan, lookedUp, reached);
    }
    List<PhysicalPlan.Mutation> writes = plan.isReadOnly() ? List.of() : writes(plan).toList();
    for (Access access : accesses) {
      if (!writes.isEmpty()
          && access instanceof Access.OnRelation on
          && !on.privilege().equals("select")
          && catalog.table(on.relationId()).filter(TableDescriptor::isView).isPresent()) {
        add.accept(on.relationId(), LockMode.ROW_EXCLUSIVE);
      }
    }
    writes.forEach(it -> add.accept(it.table().tableId(), LockMode.ROW_EXCLUSIVE));
    // FOR UPDATE takes the privilege to update.
    accesses.stream()
        .filter(Access.OnRelation.class::isInstance)
        .map(Access.OnRelation.class::cast)
        .map(it ->
            Map.entry(
                it.relationId(),
                it.privilege().equals("select") ? LockMode.ACCESS_SHARE : LockMode.ROW_SHARE))
        .distinct()
        .forEach(it -> add.accept(it.getKey(), it.getValue()));
    reached.addAll(lookedUp);
    writes.stream()
        .flatMap(it -> parents(it, catalog))
        .distinct()
        .filter(lookedUp::contains)
        .forEach(it -> add.accept(it, LockMode.ROW_SHARE));
    List<LockRequest> tables =
        modes.entrySet().stream()
            .map(it -> LockName.object(it.getKey()).in(it.getValue()))
            .toList();
    Stream<LockRequest> lists =
        modes.keySet().stream()
            .filter(id -> catalog.table(id).orElseThrow().isPartitioned())
            .map(id -> LockName.partitions(id).in(LockMode.ACCESS_SHARE));
    return new PlanLocks(tables, Stream.concat(tables.stream(), lists).toList());
  }

  boolean hasPartitions() {
    return withPartitionLists.size() > tables.size();
  }

  /// Finds the tables that the planner has not pruned.
  private static void addReached(PhysicalPlan plan, Set<Long> lookedUp, Set<Long> reached) {
    switch (plan) {
      case PhysicalPlan.IndexScan it -> reached.add(it.index().tableId());
      case PhysicalPlan.PointGet it -> reached.add(it.index().tableId());
      case PhysicalPlan.KeyLookup it -> reached.add(it.index().tableId());
      case PhysicalPlan.InvertedScan it -> reached.add(it.table().index().tableId());
      case PhysicalPlan.LookupJoin it -> reached.add(it.entries().index().tableId());
      case PhysicalPlan.Insert _ -> reached.addAll(lookedUp);
      case PhysicalPlan.PartitionedWrite it
          when it.moves() || it.statement() instanceof PhysicalPlan.Insert ->
          reached.addAll(lookedUp);
      default -> {}
    }
    plan.children().forEach(it -> addReached(it, lookedUp, reached));
  }

  private static Stream<PhysicalPlan.Mutation> writes(PhysicalPlan plan) {
    Stream<PhysicalPlan.Mutation> below = plan.children().stream().flatMap(PlanLocks::writes);
    return plan instanceof PhysicalPlan.Mutation mutation
        ? Stream.concat(Stream.of(mutation), below)
        : below;
  }

  /// The tables in which the write may look for the keys that its rows refer to.
  private static Stream<Long> parents(PhysicalPlan.Mutation write, CatalogSnapshot catalog) {
    if (write instanceof PhysicalPlan.Delete
        || (write instanceof PhysicalPlan.Update update && update.references().isEmpty())) {
      return Stream.empty();
    }
    return catalog.table(write.table().tableId()).stream()
        .flatMap(it -> PartitionTree.subtree(catalog, it).stream())
        .flatMap(it -> PartitionTree.foreignKeys(catalog, it).stream())
        .map(ForeignKey::referencedTableId);
  }
}
