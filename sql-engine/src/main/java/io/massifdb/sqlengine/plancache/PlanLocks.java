package io.massifdb.sqlengine.plancache;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.lock.LockMode;
import io.massifdb.ddl.lock.LockName;
import io.massifdb.ddl.lock.LockRequest;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.Pruning;
import io.massifdb.sqlfrontend.bind.Access;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The locks that a query or DML statement takes, with the target of a change first.
public final class PlanLocks {
  private final List<LockRequest> all;
  private final List<LockRequest> lists;
  private final @Nullable LeafLocks leaves;
  private final @Nullable PlanSource source;
  private final List<LockRequest> tables;
  private final List<LockRequest> withPartitionLists;

  private PlanLocks(
      List<LockRequest> all,
      List<LockRequest> lists,
      @Nullable LeafLocks leaves,
      @Nullable PlanSource source,
      List<LockRequest> tables) {
    this.all = all;
    this.lists = lists;
    this.leaves = leaves;
    this.source = source;
    this.tables = tables;
    this.withPartitionLists = Stream.concat(tables.stream(), lists.stream()).toList();
  }

  /// @param lookedUp the tables that the planner asked for, which may be more than the plan uses
  static PlanLocks of(
      PhysicalPlan plan, List<Access> accesses, Set<Long> lookedUp, CatalogSnapshot catalog) {
    Map<Long, LockMode> modes = new LinkedHashMap<>();
    Set<Long> reached = new HashSet<>();
    Set<Long> named = new HashSet<>();
    BiConsumer<Long, LockMode> add =
        (id, mode) ->
            catalog.table(id).stream()
                .flatMap(it -> PartitionTree.subtree(catalog, it).stream())
                .filter(it -> it.id() == id || it.isPartitioned() || reached.contains(it.id()))
                .forEach(it -> modes.merge(it.id(), mode, LockMode::with));
    if (lookedUp.size() > 1) {
      scanned(plan).forEach(reached::add);
      if (!plan.isReadOnly() && writes(plan).anyMatch(PlanLocks::inserts)) {
        reached.addAll(lookedUp);
      }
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
    writes.forEach(it -> named.add(it.table().tableId()));
    // FOR UPDATE takes the privilege to update.
    accesses.stream()
        .filter(Access.OnRelation.class::isInstance)
        .map(Access.OnRelation.class::cast)
        .map(it ->
            Map.entry(
                it.relationId(),
                it.privilege().equals("select") ? LockMode.ACCESS_SHARE : LockMode.ROW_SHARE))
        .distinct()
        .forEach(it -> {
          add.accept(it.getKey(), it.getValue());
          named.add(it.getKey());
        });
    List<LockRequest> tables = requests(modes);
    // The parents of foreign keys are locked only by the first check.
    reached.addAll(lookedUp);
    writes.stream()
        .flatMap(it -> parents(it, catalog))
        .distinct()
        .filter(lookedUp::contains)
        .forEach(id -> add.accept(id, LockMode.ROW_SHARE));
    List<LockRequest> lists =
        modes.keySet().stream()
            .filter(id -> catalog.table(id).orElseThrow().isPartitioned())
            .map(id -> LockName.partitions(id).in(LockMode.ACCESS_SHARE))
            .toList();
    return new PlanLocks(
        requests(modes),
        lists,
        lists.isEmpty() ? null : LeafLocks.of(plan, tables, named),
        null,
        tables);
  }

  private static List<LockRequest> requests(Map<Long, LockMode> modes) {
    return modes.entrySet().stream()
        .map(it -> LockName.object(it.getKey()).in(it.getValue()))
        .toList();
  }

  /// Those that are taken before the statement runs.
  public List<LockRequest> tables() {
    return tables;
  }

  /// The same, and the lists of partitions that the plan relies on.
  public List<LockRequest> withPartitionLists() {
    return withPartitionLists;
  }

  /// Those on all tables that any run of the plan may use.
  public List<LockRequest> all() {
    return all;
  }

  /// Null unless leaves are left to [LatePartitionLocks].
  @Nullable PlanSource source() {
    return source;
  }

  boolean hasPartitions() {
    return leaves != null;
  }

  /// Without the leaves that only routed rows can reach.
  PlanLocks routingLate(PlanSource from) {
    return new PlanLocks(all, lists, leaves, from, requireNonNull(leaves).toRead(_ -> null));
  }

  /// Without the leaves that these values prune.
  PlanLocks pruned(Supplier<Pruning.Values> values) {
    return leaves == null || source == null || leaves.reads().isEmpty()
        ? this
        : new PlanLocks(all, lists, leaves, source, leaves.toRead(values.get()));
  }

  /// For a plan that is only prepared.
  PlanLocks withoutLeaves() {
    return leaves == null ? this : new PlanLocks(all, lists, leaves, source, leaves.fixed());
  }

  /// The tables that the planner has not pruned.
  static Stream<Long> scanned(PhysicalPlan plan) {
    Stream.Builder<Long> found = Stream.builder();
    addScanned(plan, found);
    return found.build();
  }

  private static void addScanned(PhysicalPlan plan, Consumer<Long> found) {
    ownTable(plan).forEach(found);
    for (PhysicalPlan child : plan.children()) {
      addScanned(child, found);
    }
  }

  static Stream<Long> ownTable(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.IndexScan it -> Stream.of(it.index().tableId());
      case PhysicalPlan.PointGet it -> Stream.of(it.index().tableId());
      case PhysicalPlan.KeyLookup it -> Stream.of(it.index().tableId());
      case PhysicalPlan.InvertedScan it -> Stream.of(it.table().index().tableId());
      case PhysicalPlan.LookupJoin it -> Stream.of(it.entries().index().tableId());
      default -> Stream.empty();
    };
  }

  private static boolean inserts(PhysicalPlan.Mutation write) {
    return write instanceof PhysicalPlan.Insert
        || (write instanceof PhysicalPlan.PartitionedWrite it
            && (it.moves() || inserts(it.statement())));
  }

  static Stream<PhysicalPlan.PartitionedWrite> routedWrites(PhysicalPlan plan) {
    return writes(plan)
        .filter(PhysicalPlan.PartitionedWrite.class::isInstance)
        .map(PhysicalPlan.PartitionedWrite.class::cast);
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
