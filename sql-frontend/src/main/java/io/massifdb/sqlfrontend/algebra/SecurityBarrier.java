package io.massifdb.sqlfrontend.algebra;

import java.util.List;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.SingleRel;

/// Wraps an input that has filtered out the rows that the role must not see. No rule matches this
/// node, so nothing above it is evaluated for a hidden row, unless the planner knows that the
/// expression cannot leak the row.
public final class SecurityBarrier extends SingleRel {
  public SecurityBarrier(RelNode input) {
    super(input.getCluster(), input.getCluster().traitSet(), input);
  }

  @Override
  public RelNode copy(RelTraitSet traits, List<RelNode> inputs) {
    return new SecurityBarrier(sole(inputs));
  }
}
