package io.massifdb.sqlfrontend.algebra;

import java.util.List;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.SingleRel;

/// Passes on the rows of its input, which has dropped those that the role must not see. No rule
/// matches it, so nothing above it is evaluated for a dropped row, unless the planner knows that it
/// cannot give the row away.
public final class SecurityBarrier extends SingleRel {
  public SecurityBarrier(RelNode input) {
    super(input.getCluster(), input.getCluster().traitSet(), input);
  }

  @Override
  public RelNode copy(RelTraitSet traits, List<RelNode> inputs) {
    return new SecurityBarrier(sole(inputs));
  }
}
