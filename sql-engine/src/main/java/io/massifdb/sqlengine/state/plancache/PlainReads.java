package io.massifdb.sqlengine.state.plancache;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.expression.program.ScanProgram.Source;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.planner.plan.PhysicalPlan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The indexes from which a non-locking query reads rows that its client may then change.
///
/// @param form a hash of the plan without its expressions, equal for statements that differ only in
///   constants, parameters or comments
public record PlainReads(long form, List<Index> indexes) {
  static final PlainReads NONE = new PlainReads(0, List.of());

  public record Index(long tableId, int indexId, KeySpan span) {}

  /// Analyzes a plan that neither writes nor locks.
  static PlainReads of(PhysicalPlan plan) {
    Walk walk = new Walk();
    if (!walk.visit(plan)) {
      return NONE;
    }
    Map<KeySpan, Index> indexes = new LinkedHashMap<>();
    for (IndexLayout index : walk.read) {
      // A secondary index entry that is only used to find its row needs no lock.
      if (index.primary()
          || walk.read.stream().noneMatch(it -> it.primary() && it.tableId() == index.tableId())) {
        indexes.put(index.span(), new Index(index.tableId(), index.indexId(), index.span()));
      }
    }
    return new PlainReads(walk.form, List.copyOf(indexes.values()));
  }

  private static final class Walk {
    private final List<IndexLayout> read = new ArrayList<>();
    private long form;

    /// False for a plan that does not read all its rows through the gateway's transaction.
    boolean visit(PhysicalPlan plan) {
      mix(plan.getClass().getName().hashCode());
      plan.columns().forEach(column -> mix(column.name().hashCode()));
      switch (plan) {
        case PhysicalPlan.IndexScan scan -> add(scan.index(), scan.sources());
        case PhysicalPlan.PointGet get -> add(get.index(), get.sources());
        case PhysicalPlan.LookupJoin join -> add(join.entries().index(), join.entries().sources());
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

    private void add(IndexLayout index, List<Source> sources) {
      read.add(index);
      mix(index.tableId());
      mix(index.indexId());
      sources.forEach(source -> mix(index.columnName(source).hashCode()));
    }

    private void mix(long part) {
      form = (form + part) * 0x9E3779B97F4A7C15L;
    }
  }
}
