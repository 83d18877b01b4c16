package io.massifdb.sqlfrontend.algebra;

import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.hep.HepPlanner;
import org.apache.calcite.plan.hep.HepProgramBuilder;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexExecutor;

/// Creates a Calcite `RelOptCluster` for each statement.
public final class Clusters {
  /// Disables constant folding: Calcite's rules for arithmetic and casts differ from ours.
  private static final RexExecutor NO_FOLDING =
      (builder, constants, reduced) -> reduced.addAll(constants);

  /// A builder keeps nothing of a statement, and its constants are slow to make.
  private static final ThreadLocal<RexBuilder> BUILDER =
      ThreadLocal.withInitial(() -> new RexBuilder(new TypeFactory()));

  private Clusters() {}

  public static RelOptCluster create() {
    HepPlanner planner = new HepPlanner(new HepProgramBuilder().build());
    planner.setExecutor(NO_FOLDING);
    return RelOptCluster.create(planner, BUILDER.get());
  }
}
