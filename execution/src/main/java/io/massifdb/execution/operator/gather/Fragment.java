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

/// The part of a plan that is sent to another node: everything below a Gather or a Shuffle, down to
/// a scan and the next Shuffles. It needs no parameters, session or catalog.
///
/// @param root its leaves carry only their columns
/// @param scan null when there is a Shuffle in its place
/// @param broadcasts the batches of the right sides of joins, from the lowest to the highest
/// @param keys the keys of the Shuffle above it; empty below a Gather
/// @param counted null without a scan, or if the gateway keeps no statistics
public record Fragment(
    PhysicalPlan root,
    @Nullable ScanProgram scan,
    List<List<byte[]>> broadcasts,
    List<Expression> keys,
    @Nullable Counted counted) {

  /// The table and index to which [TableUsage#read] attributes the scanned entries.
  record Counted(long tableId, int indexId) {
    static Counted of(PhysicalPlan.IndexScan scan) {
      return new Counted(scan.index().tableId(), Reads.indexId(scan));
    }
  }

  /// Creates the operators for some of the scan's spans and one partition of the Shuffles.
  ///
  /// @param inputs one for each of [Distribution#shuffles]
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

  /// Returns the statistics of the stages, from the root to the scan.
  public List<FlowFrame.StageStats> stageStats(PlanProfile profile) {
    return Distribution.stages(root).stream()
        .map(stage -> profile.measure(stage).toStageStats())
        .toList();
  }

  /// Returns the statistics of the Shuffle above, followed by those of the stages.
  public List<FlowFrame.StageStats> stageStats(PlanProfile profile, long spilledBytes) {
    List<FlowFrame.StageStats> efforts = new ArrayList<>(stageStats(profile));
    FlowFrame.StageStats top = efforts.getFirst();
    efforts.addFirst(
        new FlowFrame.StageStats(top.rows(), top.nanosToFirst(), top.nanos(), spilledBytes));
    return efforts;
  }
}
