package io.massifdb.sqlengine.state.plancache;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.InheritanceTree;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.collect.Each;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.Pruning;
import io.massifdb.sqlfrontend.bind.result.Access;
import io.massifdb.sqllocks.lock.LockMode;
import io.massifdb.sqllocks.lock.LockName;
import io.massifdb.sqllocks.lock.LockRequest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The locks that a query or DML statement takes, with the target of a change first.
public final class PlanLocks {
  /// The partitioned tables among all that any run may lock.
  private final Set<Long> levels;

  /// The locks on the partition lists of the tables that foreign keys refer to.
  private final List<LockRequest> referencedLists;

  private final @Nullable LeafLocks leaves;
  private final @Nullable PlanSource source;
  private final List<LockRequest> tables;
  private final List<LockRequest> withPartitionLists;

  private PlanLocks(
      Set<Long> levels,
      List<LockRequest> referencedLists,
      @Nullable LeafLocks leaves,
      @Nullable PlanSource source,
      List<LockRequest> tables) {
    this.levels = levels;
    this.referencedLists = referencedLists;
    this.leaves = leaves;
    this.source = source;
    this.tables = tables;
    this.withPartitionLists = leaves == null ? tables : withLists(tables, levels, referencedLists);
  }

  private static List<LockRequest> withLists(
      List<LockRequest> tables, Set<Long> levels, List<LockRequest> referencedLists) {
    List<LockRequest> locks = new ArrayList<>(tables);
    for (LockRequest lock : tables) {
      if (levels.contains(lock.name().id())) {
        locks.add(listOf(lock.name().id()));
      }
    }
    locks.addAll(referencedLists);
    return locks;
  }

  /// The lock that keeps ATTACH PARTITION of the table from committing.
  public static LockRequest listOf(long tableId) {
    return LockName.partitions(tableId).in(LockMode.ACCESS_SHARE);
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
          for (TableDescriptor table : withDescendants(catalog, id, lookedUp)) {
            if (table.id() == id
                || table.isPartitioned()
                || table.inheritance().hasParents()
                || reached.contains(table.id())) {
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
    Predicate<Long> isPartitioned = id -> catalog.table(id).orElseThrow().isPartitioned();
    Set<Long> levels = Set.copyOf(Each.filter(modes.keySet(), isPartitioned));
    // The parent tables of foreign keys are not locked until the first check.
    List<LockRequest> referencedLists =
        parents(writes, catalog).stream()
            .filter(id -> lookedUp.contains(id) && isPartitioned.test(id))
            .map(PlanLocks::listOf)
            .toList();
    return new PlanLocks(
        levels,
        referencedLists,
        levels.isEmpty() && referencedLists.isEmpty()
            ? null
            : LeafLocks.of(plan, tables, named, catalog),
        null,
        tables);
  }

  /// INSERT and statements with ONLY do not look up the heirs, and so lock none.
  private static List<TableDescriptor> withDescendants(
      CatalogSnapshot catalog, long id, Set<Long> lookedUp) {
    TableDescriptor table = catalog.table(id).orElse(null);
    return table != null && Each.any(table.inheritance().childIds(), lookedUp::contains)
        ? InheritanceTree.subtree(catalog, table)
        : subtree(catalog, id);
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

  /// Returns the lock that a run takes on the table only if it reaches it, or null.
  public @Nullable LockRequest late(long tableId) {
    return leaves == null ? null : leaves.late().get(tableId);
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
    return new PlanLocks(
        levels, referencedLists, leaves, from, requireNonNull(leaves).toRead(_ -> null));
  }

  /// Returns these locks without the leaves that the values prune.
  public PlanLocks pruned(Supplier<Pruning.Values> values) {
    return leaves == null || source == null || leaves.reads().isEmpty()
        ? this
        : new PlanLocks(levels, referencedLists, leaves, source, leaves.toRead(values.get()));
  }

  /// Returns these locks without any leaves, for a plan that is only prepared.
  public PlanLocks withoutLeaves() {
    return leaves == null
        ? this
        : new PlanLocks(levels, referencedLists, leaves, source, leaves.fixed());
  }

  /// The tables that the planner has not pruned.
  public static Stream<Long> scanned(PhysicalPlan plan) {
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
      case PhysicalPlan.VectorScan it -> Stream.of(it.index().tableId());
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

  static List<PhysicalPlan.Mutation> writes(PhysicalPlan plan) {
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
