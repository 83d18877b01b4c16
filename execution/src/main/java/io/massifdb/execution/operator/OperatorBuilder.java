package io.massifdb.execution.operator;

import io.massifdb.planner.plan.PhysicalPlan;

/// Builds the operators of a plan. An operator that runs further plans by itself calls the factory
/// back through this interface, because the factory depends on every operator.
public interface OperatorBuilder {
  /// Makes [#create] use this operator for the node.
  void give(PhysicalPlan node, Operator operator);

  Operator create(PhysicalPlan plan);
}
