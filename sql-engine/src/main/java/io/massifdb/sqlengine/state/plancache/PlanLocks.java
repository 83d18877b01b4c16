package io.massifdb.sqlengine.state.plancache;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.lock.LockMode;
import io.massifdb.ddl.lock.LockName;
import io.massifdb.ddl.lock.LockRequest;
import io.massifdb.expression.collect.Each;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.Pruning;
import io.massifdb.sqlfrontend.bind.result.Access;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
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
    this.withPartitionLists =
        lists.isEmpty() ? tables : Stream.concat(tables.stream(), lists.stream()).toList();
  }

  /// @param lookedUp the tables that the planner asked for, which may be more than the plan uses
  static PlanLocks of(
      PhysicalPlan plan, List<Access> accesses, Set<Long> lookedUp, CatalogSnapshot catalog) {
    Map<Long, LockMode> modes = new LinkedHashMap<>();
    Set<Long> reached = new HashSet<>();
    Set<Long> named = new HashSet<>();
    List<PhysicalPlan.Mutation> writes = plan.isReadOnly() ? List.of() : writes(plan);
    if (lookedUp.size() > 1) {
      addScanned(plan, reached::add);
      if (Each.any(writes, PlanLocks::inserts)) {
        reached.addAll(lookedUp);
      }
    }
    BiConsumer<Long, LockMode> add =
        (id, mode) -> {
          for (TableDescriptor table : subtree(catalog, id)) {
            if (table.id() == id || table.isPartitioned() || reached.contains(table.id())) {
              modes.merge(table.id(), mode, LockMode::with);
            }
          }
        };
    for (Access access : accesses) {
      if (!writes.isEmpty()
          && access instanceof Access.OnRelation on
          && !on.privilege().equals("select")
          && catalog.table(on.relationId()).filter(TableDescriptor::isView).isPresent()) {
        add.accept(on.relationId(), LockMode.ROW_EXCLUSIVE);
      }
    }
    for (PhysicalPlan.Mutation write : writes) {
      add.accept(write.table().tableId(), LockMode.ROW_EXCLUSIVE);
      named.add(write.table().tableId());
    }
    Set<Long> read = new HashSet<>();
    for (Access access : accesses) {
      if (access instanceof Access.OnRelation on) {
        // FOR UPDATE requires the update privilege.
        if (!on.privilege().equals("select")) {
          add.accept(on.relationId(), LockMode.ROW_SHARE);
        } else if (read.add(on.relationId())) {
          add.accept(on.relationId(), LockMode.ACCESS_SHARE);
        }
        named.add(on.relationId());
      }
    }
    List<LockRequest> tables = requests(modes);
    // The parent tables of foreign keys are not locked until the first check.
    reached.addAll(lookedUp);
    for (long parent : parents(writes, catalog)) {
      if (lookedUp.contains(parent)) {
        add.accept(parent, LockMode.ROW_SHARE);
      }
    }
    List<LockRequest> lists =
        Each.map(
            Each.filter(modes.keySet(), id -> catalog.table(id).orElseThrow().isPartitioned()),
            id -> LockName.partitions(id).in(LockMode.ACCESS_SHARE));
    return new PlanLocks(
        requests(modes),
        lists,
        lists.isEmpty() ? null : LeafLocks.of(plan, tables, named),
        null,
        tables);
  }

  /// Empty for a relation that is no table or view.
  private static List<TableDescriptor> subtree(CatalogSnapshot catalog, long id) {
    TableDescriptor table = catalog.table(id).orElse(null);
    return table == null ? List.of() : PartitionTree.subtree(catalog, table);
  }

  private static List<LockRequest> requests(Map<Long, LockMode> modes) {
    return Each.map(modes.entrySet(), it -> LockName.object(it.getKey()).in(it.getValue()));
  }

  /// Returns the locks that are taken before the statement runs.
  public List<LockRequest> tables() {
    return tables;
  }

  /// Returns [#tables] and the locks on the partition lists that the plan relies on.
  public List<LockRequest> withPartitionLists() {
    return withPartitionLists;
  }

  /// Returns the locks on all tables that any run of the plan may use.
  public List<LockRequest> all() {
    return all;
  }

  /// Null unless leaves are left to [LatePartitionLocks].
  public @Nullable PlanSource source() {
    return source;
  }

  public boolean hasPartitions() {
    return leaves != null;
  }

  /// Returns these locks without the leaves that only routed rows can reach.
  public PlanLocks routingLate(PlanSource from) {
    return new PlanLocks(all, lists, leaves, from, requireNonNull(leaves).toRead(_ -> null));
  }

  /// Returns these locks without the leaves that the values prune.
  public PlanLocks pruned(Supplier<Pruning.Values> values) {
    return leaves == null || source == null || leaves.reads().isEmpty()
        ? this
        : new PlanLocks(all, lists, leaves, source, leaves.toRead(values.get()));
  }

  /// Returns these locks without any leaves, for a plan that is only prepared.
  public PlanLocks withoutLeaves() {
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

  public static Stream<PhysicalPlan.PartitionedWrite> routedWrites(PhysicalPlan plan) {
    return writes(plan).stream()
        .filter(PhysicalPlan.PartitionedWrite.class::isInstance)
        .map(PhysicalPlan.PartitionedWrite.class::cast);
  }

  private static List<PhysicalPlan.Mutation> writes(PhysicalPlan plan) {
    List<PhysicalPlan.Mutation> found = new ArrayList<>();
    addWrites(plan, found);
    return found;
  }

  private static void addWrites(PhysicalPlan plan, List<PhysicalPlan.Mutation> found) {
    if (plan instanceof PhysicalPlan.Mutation mutation) {
      found.add(mutation);
    }
    for (PhysicalPlan child : plan.children()) {
      addWrites(child, found);
    }
  }

  /// The tables in which the writes may look for the keys that their rows refer to.
  private static Set<Long> parents(List<PhysicalPlan.Mutation> writes, CatalogSnapshot catalog) {
    Set<Long> parents = new LinkedHashSet<>();
    for (PhysicalPlan.Mutation write : writes) {
      if (write instanceof PhysicalPlan.Delete
          || (write instanceof PhysicalPlan.Update update && update.references().isEmpty())) {
        continue;
      }
      for (TableDescriptor table : subtree(catalog, write.table().tableId())) {
        for (ForeignKey key : PartitionTree.foreignKeys(catalog, table)) {
          parents.add(key.referencedTableId());
        }
      }
    }
    return parents;
  }
}
