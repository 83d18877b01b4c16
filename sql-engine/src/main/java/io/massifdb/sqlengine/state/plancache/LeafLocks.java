package io.massifdb.sqlengine.state.plancache;

import io.massifdb.ddl.lock.LockRequest;
import io.massifdb.expression.collect.Each;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.Pruning;
import io.massifdb.planner.plan.Routing;
import java.util.ArrayList;
import java.util.Collections;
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
/// @param ofLeaves all other locks, by table
record LeafLocks(
    List<LockRequest> fixed, List<PhysicalPlan.Append> reads, Map<Long, LockRequest> ofLeaves) {
  /// @param named the tables that the statement needs whatever its rows are
  static LeafLocks of(PhysicalPlan plan, List<LockRequest> all, Set<Long> named) {
    List<PhysicalPlan.Append> reads = new ArrayList<>();
    Set<Long> needed = new HashSet<>(named);
    collect(plan, reads, needed);
    Set<Long> leaves = new HashSet<>();
    reads.forEach(it -> PlanLocks.scanned(it).forEach(leaves::add));
    PlanLocks.routedWrites(plan).forEach(it -> leaves.addAll(it.leaves().keySet()));
    Set<Long> scanned = PlanLocks.scanned(plan).collect(Collectors.toSet());
    // Pruning relies on all tables between the root and the leaves. Routing relies only on those
    // that a row passes through.
    PlanLocks.routedWrites(plan)
        .forEach(it ->
            levels(it.routing())
                .forEach(
                    (it.statement() instanceof PhysicalPlan.Insert
                                && Collections.disjoint(scanned, it.leaves().keySet())
                            ? leaves
                            : needed)
                        ::add));
    leaves.removeAll(needed);
    return new LeafLocks(
        Each.filter(all, it -> !leaves.contains(it.name().id())),
        List.copyOf(reads),
        all.stream()
            .filter(it -> leaves.contains(it.name().id()))
            .collect(Collectors.toMap(it -> it.name().id(), it -> it)));
  }

  private static Stream<Long> levels(Routing step) {
    return step instanceof Routing.Level level
        ? Stream.concat(
            Stream.of(level.tableId()), level.partitions().stream().flatMap(LeafLocks::levels))
        : Stream.empty();
  }

  private static void collect(
      PhysicalPlan plan, List<PhysicalPlan.Append> reads, Set<Long> needed) {
    if (plan instanceof PhysicalPlan.Append read) {
      reads.add(read);
      return;
    }
    PlanLocks.ownTable(plan).forEach(needed::add);
    plan.children().forEach(it -> collect(it, reads, needed));
  }

  /// The fixed locks, and those of the leaves that the values do not prune.
  List<LockRequest> toRead(Pruning.Values values) {
    List<LockRequest> locks = new ArrayList<>(fixed);
    for (PhysicalPlan.Append read : reads) {
      List<Integer> chosen = new ArrayList<>();
      read.choice().addTo(chosen, values);
      chosen.stream()
          .flatMap(it -> PlanLocks.scanned(read.inputs().get(it)))
          .flatMap(id -> Stream.ofNullable(ofLeaves.get(id)))
          .forEach(locks::add);
    }
    return locks;
  }
}
