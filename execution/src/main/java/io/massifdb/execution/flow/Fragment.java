package io.massifdb.execution.flow;

import io.massifdb.execution.ExecutionContext;
import io.massifdb.execution.OperatorFactory;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.profile.PlanProfile;
import io.massifdb.expression.program.ScanProgram;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.planner.plan.Distribution;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.HashJoin;
import java.util.Iterator;
import java.util.List;

/// What stands below a Gather, as another node gets it: without parameters, session or catalog.
///
/// @param root its leaves tell nothing but their columns
/// @param broadcasts the batches of the right sides of the joins, from the lowest to the highest
record Fragment(PhysicalPlan root, ScanProgram scan, List<List<byte[]>> broadcasts) {
  /// The operators for some of the scan's spans.
  Operator over(KeySpans spans, ExecutionContext context) {
    OperatorFactory factory = new OperatorFactory(context);
    List<PhysicalPlan> stages = Distribution.stages(root).reversed();
    factory.give(
        stages.getFirst(),
        new FragmentScan(scan, spans, !stages.getFirst().columns().isEmpty(), context));
    Iterator<List<byte[]>> rows = broadcasts.iterator();
    for (PhysicalPlan stage : stages) {
      if (stage instanceof HashJoin join) {
        factory.give(join.right(), new EncodedRows(rows.next(), join.right().types()));
      }
    }
    return factory.create(root);
  }

  /// What the stages did, from the root to the scan.
  List<FlowFrame.Effort> efforts(PlanProfile profile) {
    return Distribution.stages(root).stream()
        .map(stage -> profile.measure(stage).toEffort())
        .toList();
  }
}
