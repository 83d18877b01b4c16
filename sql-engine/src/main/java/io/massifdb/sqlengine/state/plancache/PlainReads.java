package io.massifdb.sqlengine.state.plancache;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.expression.program.ScanProgram.Source;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.planner.plan.Locking;
import io.massifdb.planner.plan.PhysicalPlan;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The indexes from which a query reads rows without locking them.
///
/// @param form a hash of the plan without its expressions, equal for statements that differ only in
///   constants, parameters or comments
/// @param locksOthers whether the query locks rows of other tables
/// @param claims whether the statement locks rows with SKIP LOCKED or NOWAIT
public record PlainReads(long form, List<Index> indexes, boolean locksOthers, boolean claims) {
  public record Index(long tableId, int indexId, KeySpan span) {}

  /// Returns no indexes for a plan that writes.
  static PlainReads of(PhysicalPlan plan, boolean callsWritingFunction) {
    Walk walk = new Walk();
    if (callsWritingFunction || !walk.visit(plan)) {
      return new PlainReads(0, List.of(), false, claims(plan));
    }
    // The search for the rows to lock must keep its own rules of waiting, such as NOWAIT.
    walk.read.removeIf(it -> walk.lockedTables.contains(it.tableId()));
    Map<KeySpan, Index> indexes = new LinkedHashMap<>();
    for (IndexLayout index : walk.read) {
      // A secondary index entry that is only used to find its row needs no lock.
      if (index.primary()
          || walk.read.stream().noneMatch(it -> it.primary() && it.tableId() == index.tableId())) {
        indexes.put(index.span(), new Index(index.tableId(), index.indexId(), index.span()));
      }
    }
    return new PlainReads(
        walk.form, List.copyOf(indexes.values()), !walk.lockedTables.isEmpty(), claims(plan));
  }

  private static boolean claims(PhysicalPlan plan) {
    boolean claims =
        switch (plan) {
          case PhysicalPlan.IndexScan scan -> claims(scan.locking());
          case PhysicalPlan.PointGet get -> claims(get.locking());
          case PhysicalPlan.KeyLookup lookup -> claims(lookup.locking());
          case PhysicalPlan.LockRows rows ->
              rows.locked().stream().anyMatch(it -> claims(it.locking()));
          default -> false;
        };
    return claims || plan.children().stream().anyMatch(PlainReads::claims);
  }

  private static boolean claims(Locking locking) {
    return locking.waitPolicy() != WaitPolicy.WAIT;
  }

  private static final class Walk {
    private final List<IndexLayout> read = new ArrayList<>();
    private final Set<Long> lockedTables = new HashSet<>();
    private long form;

    /// False for a plan that does not read all its rows through the gateway's transaction.
    boolean visit(PhysicalPlan plan) {
      mix(plan.getClass().getName().hashCode());
      plan.columns().forEach(column -> mix(column.name().hashCode()));
      switch (plan) {
        case PhysicalPlan.IndexScan scan -> add(scan.index(), scan.sources(), scan.locking());
        case PhysicalPlan.PointGet get -> add(get.index(), get.sources(), get.locking());
        case PhysicalPlan.KeyLookup lookup ->
            add(lookup.index(), lookup.sources(), lookup.locking());
        case PhysicalPlan.LookupJoin join ->
            add(join.entries().index(), join.entries().sources(), join.entries().locking());
        case PhysicalPlan.LockRows rows ->
            rows.locked().stream()
                .flatMap(table -> table.stores().values().stream())
                .forEach(store -> lockedTables.add(store.index().tableId()));
        case PhysicalPlan.Values _,
            PhysicalPlan.FunctionScan _,
            PhysicalPlan.Compute _,
            PhysicalPlan.Aggregate _,
            PhysicalPlan.Sort _,
            PhysicalPlan.TopN _,
            PhysicalPlan.Limit _,
            PhysicalPlan.Window _,
            PhysicalPlan.HashJoin _,
            PhysicalPlan.MergeJoin _,
            PhysicalPlan.NestedLoopJoin _,
            PhysicalPlan.Apply _,
            PhysicalPlan.SetOperation _,
            PhysicalPlan.PartialAggregate _,
            PhysicalPlan.WithCtes _,
            PhysicalPlan.CteScan _ -> {}
        default -> {
          return false;
        }
      }
      return plan.children().stream().allMatch(this::visit);
    }

    private void add(IndexLayout index, List<Source> sources, Locking locking) {
      read.add(index);
      if (locking.locks()) {
        lockedTables.add(index.tableId());
        mix(locking.strength().name().hashCode());
      }
      mix(index.tableId());
      mix(index.indexId());
      sources.forEach(source -> mix(index.columnName(source).hashCode()));
    }

    private void mix(long part) {
      form = (form + part) * 0x9E3779B97F4A7C15L;
    }
  }
}
