package io.massifdb.planner.algebra;

import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rex.RexNode;

/// A filter whose condition reads outer rows alone, and which does not start its input unless the
/// condition holds: PostgreSQL's one-time filter. No rule moves or decorrelates it.

public final class Gate extends Filter {
  public Gate(RelNode input, RexNode condition) {
    super(input.getCluster(), input.getCluster().traitSet(), input, condition);
  }

  @Override
  public Filter copy(RelTraitSet traits, RelNode input, RexNode condition) {
    return new Gate(input, condition);
  }
}
