package io.massifdb.sqlengine.state.plancache;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Partitioning;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.collect.Each;
import io.massifdb.planner.plan.Conflict;
import io.massifdb.planner.plan.PartitionChoice;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.Pruning;
import io.massifdb.planner.plan.Routing;
import io.massifdb.sqllocks.lock.LockRequest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Separates a plan's locks on partitions that a run may never touch from its other locks.
///
/// @param fixed the locks that every run needs
/// @param reads the nodes that choose their leaves at run time
/// @param late all other locks, by table
record LeafLocks(
    List<LockRequest> fixed, List<PhysicalPlan.Append> reads, Map<Long, LockRequest> late) {

  /// @param named the tables that the statement needs whatever its rows are
  static LeafLocks of(
      PhysicalPlan plan, List<LockRequest> all, Set<Long> named, CatalogSnapshot catalog) {
    List<PhysicalPlan.Append> reads = new ArrayList<>();
    Set<Long> needed = new HashSet<>(named);
    collect(plan, reads, needed);
    Set<Long> late = new HashSet<>();
    reads.forEach(it -> PlanLocks.scanned(it).forEach(late::add));
    // Pruning and routing rely on the tables between the root and the leaves that they reach.
    Set<Long> levels = new HashSet<>();
    reads.forEach(it -> addLevels(it.choice(), catalog, levels));
    for (PhysicalPlan.PartitionedWrite write : PlanLocks.routedWrites(plan).toList()) {
      late.addAll(write.leaves().keySet());
      // An UPDATE finds the new leaf of a row before it locks any table on the way there.
      boolean routesUnlocked = write.moves() && write.statement() instanceof PhysicalPlan.Update;
      levels(write.routing()).forEach((routesUnlocked ? needed : levels)::add);
    }
    if (!Each.any(PlanLocks.writes(plan), LeafLocks::hasOwnQueries)) {
      late.addAll(levels);
    }
    late.removeAll(needed);
    return new LeafLocks(
        Each.filter(all, it -> !late.contains(it.name().id())),
        List.copyOf(reads),
        all.stream()
            .filter(it -> late.contains(it.name().id()))
            .collect(Collectors.toMap(it -> it.name().id(), it -> it)));
  }

  /// Adds all partitioned tables below the table that is read, even those that constants prune.
  private static void addLevels(PartitionChoice choice, CatalogSnapshot catalog, Set<Long> levels) {
    if (choice instanceof PartitionChoice.Among among) {
      for (Partitioning.Partition partition : among.scheme().partitions()) {
        catalog.table(partition.tableId()).filter(TableDescriptor::isPartitioned).stream()
            .flatMap(it -> PartitionTree.subtree(catalog, it).stream())
            .filter(TableDescriptor::isPartitioned)
            .forEach(it -> levels.add(it.id()));
      }
    }
  }

  /// Whether the write runs queries that are not among its inputs, so that their pruning is
  /// unknown.
  private static boolean hasOwnQueries(PhysicalPlan.Mutation write) {
    return switch (write) {
      case PhysicalPlan.Insert it ->
          Each.any(it.checks(), check -> check.query() != null)
              || (it.conflict() != null && it.conflict().action() instanceof Conflict.Query);
      case PhysicalPlan.Update it -> Each.any(it.checks(), check -> check.query() != null);
      case PhysicalPlan.Delete _ -> false;
      case PhysicalPlan.PartitionedWrite it -> hasOwnQueries(it.statement());
    };
  }

  private static Stream<Long> levels(Routing step) {
    return step instanceof Routing.Level level
        ? Stream.concat(
            Stream.of(level.tableId()), level.partitions().stream().flatMap(LeafLocks::levels))
        : Stream.empty();
  }

  private static void collect(
      PhysicalPlan plan, List<PhysicalPlan.Append> reads, Set<Long> needed) {
    if (plan instanceof PhysicalPlan.Append read
        && !(read.choice() instanceof PartitionChoice.All)) {
      reads.add(read);
      return;
    }
    PlanLocks.ownTable(plan).forEach(needed::add);
    plan.children().forEach(it -> collect(it, reads, needed));
  }

  /// The fixed locks, and those of the partitions that the values do not prune.
  List<LockRequest> toRead(Pruning.Values values) {
    List<LockRequest> locks = new ArrayList<>(fixed);
    for (PhysicalPlan.Append read : reads) {
      addChosen(read, read.choice(), values, locks);
    }
    return locks;
  }

  private void addChosen(
      PhysicalPlan.Append read,
      PartitionChoice choice,
      Pruning.Values values,
      List<LockRequest> locks) {
    switch (choice) {
      case PartitionChoice.Input(int number) ->
          PlanLocks.scanned(read.inputs().get(number)).forEach(id -> addLate(id, locks));
      case PartitionChoice.All _ -> throw new AssertionError("heirs are locked from the start");
      case PartitionChoice.Among among -> {
        for (int number : among.pruning().partitions(among.scheme(), values).stream().toArray()) {
          PartitionChoice below = among.partitions().get(number);
          if (below instanceof PartitionChoice.Among) {
            addLate(among.scheme().partitions().get(number).tableId(), locks);
          }
          if (below != null) {
            addChosen(read, below, values, locks);
          }
        }
      }
    }
  }

  private void addLate(long tableId, List<LockRequest> locks) {
    LockRequest lock = late.get(tableId);
    if (lock != null) {
      locks.add(lock);
    }
  }
}
