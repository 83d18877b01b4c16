package io.massifdb.sqlfrontend.algebra;

import java.util.List;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.SingleRel;

/// The join of a MERGE, with the number of each row's clause as the last column. The target, which
/// is the rightmost table, is locked only where that number is positive.
public final class MergeChoice extends SingleRel {
  public MergeChoice(RelNode input) {
    super(input.getCluster(), input.getCluster().traitSet(), input);
  }

  @Override
  public RelNode copy(RelTraitSet traits, List<RelNode> inputs) {
    return new MergeChoice(sole(inputs));
  }
}
