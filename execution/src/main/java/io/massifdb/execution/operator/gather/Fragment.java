package io.massifdb.execution.operator.gather;

import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.flow.FlowFrame;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.operator.OperatorBuilder;
import io.massifdb.execution.profile.PlanProfile;
import io.massifdb.execution.usage.Reads;
import io.massifdb.execution.usage.TableUsage;
import io.massifdb.expression.program.ScanProgram;
import io.massifdb.expression.tree.Expression;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.planner.plan.Distribution;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.HashJoin;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// What stands below a Gather or a Shuffle, down to a scan and the next Shuffles, as another node
/// gets it: without parameters, session or catalog.
///
/// @param root its leaves tell nothing but their columns
/// @param scan null when there is a Shuffle in its place
/// @param broadcasts the batches of the right sides of joins, from the lowest to the highest
/// @param keys of the Shuffle above it; empty below a Gather
/// @param counted null without a scan, and from a gateway that keeps no statistics
public record Fragment(
    PhysicalPlan root,
    @Nullable ScanProgram scan,
    List<List<byte[]>> broadcasts,
    List<Expression> keys,
    @Nullable Counted counted) {

  /// For whom the entries of the scan are counted, as [TableUsage#read] takes it.
  record Counted(long tableId, int indexId) {
    static Counted of(PhysicalPlan.IndexScan scan) {
      return new Counted(scan.index().tableId(), Reads.indexId(scan));
    }
  }

  /// The operators for some of the scan's spans, and for one partition of the Shuffles.
  ///
  /// @param inputs for each of [Distribution#shuffles]
  public Operator over(
      @Nullable KeySpans spans,
      List<Operator> inputs,
      OperatorBuilder factory,
      ExecutionContext context) {
    List<PhysicalPlan> stages = Distribution.stages(root).reversed();
    if (scan != null) {
      factory.give(
          stages.getFirst(),
          new FragmentScan(
              scan,
              Objects.requireNonNull(spans),
              !stages.getFirst().columns().isEmpty(),
              counted,
              context));
    }
    Iterator<Operator> shuffled = inputs.iterator();
    Distribution.shuffles(root).forEach(shuffle -> factory.give(shuffle, shuffled.next()));
    Iterator<List<byte[]>> rows = broadcasts.iterator();
    for (PhysicalPlan stage : stages) {
      if (stage instanceof HashJoin join && !(join.right() instanceof PhysicalPlan.Shuffle)) {
        factory.give(join.right(), new EncodedRows(rows.next(), join.right().types()));
      }
    }
    return factory.create(root);
  }

  /// What the stages did, from the root to the scan.
  public List<FlowFrame.Effort> efforts(PlanProfile profile) {
    return Distribution.stages(root).stream()
        .map(stage -> profile.measure(stage).toEffort())
        .toList();
  }

  /// The same, after what the Shuffle above did.
  public List<FlowFrame.Effort> efforts(PlanProfile profile, long spilledBytes) {
    List<FlowFrame.Effort> efforts = new ArrayList<>(efforts(profile));
    FlowFrame.Effort top = efforts.getFirst();
    efforts.addFirst(
        new FlowFrame.Effort(top.rows(), top.nanosToFirst(), top.nanos(), spilledBytes));
    return efforts;
  }
}
