package io.massifdb.execution.operator.gather;

import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.flow.FlowFrame;
import io.massifdb.execution.flow.FlowTargets;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.operator.OperatorBuilder;
import io.massifdb.execution.operator.scan.ScanOperator;
import io.massifdb.execution.operator.scan.SpanEncoder;
import io.massifdb.execution.operator.sort.ExternalSort;
import io.massifdb.execution.operator.sort.RowOrder;
import io.massifdb.execution.profile.PlanProfile;
import io.massifdb.execution.spill.SpillFile;
import io.massifdb.execution.spill.SpilledRows;
import io.massifdb.execution.usage.Reads;
import io.massifdb.expression.hashtable.KeyFilter;
import io.massifdb.expression.program.ScanProgram;
import io.massifdb.expression.vector.Batch;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.ScanFilter;
import io.massifdb.planner.plan.JoinKind;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.IndexScan;
import io.massifdb.planner.plan.PhysicalPlan.Sort;
import io.massifdb.txnlayer.RangePart;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Computes its input with [Flows]. It runs the input locally instead if the scan is small and on
/// this node, the transaction has written, a join above has a key filter for the scan, or the
/// broadcast would be too large.
///
/// No row of a flow is passed on before its last frame has arrived; a result of several frames
/// waits on disk. So the part of a failed flow can be recomputed without losing or duplicating
/// rows.
public final class GatherOperator implements Operator {
  private final PhysicalPlan.Gather plan;
  private final Operator whole;
  private final List<BroadcastOperator> broadcasts;
  private final Function<ExecutionContext, OperatorBuilder> builders;
  private final ExecutionContext context;
  private boolean restricted;
  private @Nullable FlowSet flows;
  private byte[] fragment = new byte[0];

  /// The rows of the current range. `spool` is their file if they were spilled.
  private @Nullable Operator part;

  private @Nullable SpillFile spool;
  private @Nullable ExternalSort merge;

  /// @param whole the input over all spans
  /// @param broadcasts those within it, from the lowest to the highest
  /// @param builders builds the operators with which the gateway repeats a flow that has failed
  public GatherOperator(
      PhysicalPlan.Gather plan,
      Operator whole,
      List<BroadcastOperator> broadcasts,
      Function<ExecutionContext, OperatorBuilder> builders,
      ExecutionContext context) {
    this.plan = plan;
    this.whole = whole;
    this.broadcasts = broadcasts;
    this.builders = builders;
    this.context = context;
  }

  @Override
  public void restrict(int column, KeyFilter keys) {
    restricted = true;
    whole.restrict(column, keys);
  }

  @Override
  public void open() {
    IndexScan scan = (IndexScan) plan.stages().getLast();
    List<KeySpan> spans = new SpanEncoder(scan.index(), context.evaluation()).spans(scan.spans());
    FlowTargets possible =
        restricted || spans.isEmpty() ? null : context.data().reads().flows(new KeySpans(spans));
    restricted = false;
    if (possible == null || !BroadcastOperator.collectAll(broadcasts) || joinsNothing()) {
      whole.open();
      return;
    }
    ScanProgram program = ScanOperator.program(scan, context.evaluation());
    flows = new FlowSet(possible, new ScanFilter(program.encode(), false));
    Reads.scan(context.data().usage(), scan, 1, 0);
    fragment =
        FragmentCodec.encode(
            new Fragment(
                plan.input(),
                program,
                broadcasts.stream().map(BroadcastOperator::collected).toList(),
                List.of(),
                Fragment.Counted.of(scan)),
            context.evaluation());
    broadcasts.forEach(Operator::close);
    if (plan.input() instanceof Sort sort) {
      mergeAll(flows, sort);
    }
  }

  /// Whether an inner or semi join has an empty right side. Such a join never starts its scan.
  private boolean joinsNothing() {
    Iterator<BroadcastOperator> rights = broadcasts.iterator();
    for (PhysicalPlan stage : plan.stages().reversed()) {
      if (stage instanceof PhysicalPlan.HashJoin join
          && rights.next().collected().isEmpty()
          && (join.kind() == JoinKind.INNER || join.kind() == JoinKind.SEMI)) {
        return true;
      }
    }
    return false;
  }

  private void mergeAll(FlowSet from, Sort sort) {
    ExternalSort runs = new ExternalSort(plan.types(), new RowOrder(sort.keys()), context);
    merge = runs;
    for (Operator rows = nextPart(from); rows != null; rows = nextPart(from)) {
      runs.addRun(spool == null ? spooled(rows) : spool);
      spool = null;
    }
    runs.finish();
  }

  @Override
  public @Nullable Batch next() {
    FlowSet from = flows;
    if (from == null) {
      return whole.next();
    }
    if (merge != null) {
      return merge.next();
    }
    for (Operator rows = part == null ? nextPart(from) : part;
        rows != null;
        rows = nextPart(from)) {
      Batch batch = rows.next();
      if (batch != null) {
        return batch;
      }
    }
    return null;
  }

  private @Nullable Operator nextPart(FlowSet from) {
    closePart();
    RangePart next = from.advance(fragment, context);
    if (next == null) {
      return null;
    }
    Operator rows = received(from);
    if (rows == null) {
      closePart();
      ExecutionContext unmeasured = context.withProfile(null);
      rows =
          FragmentCodec.decode(fragment)
              .over(next.spans(), List.of(), builders.apply(unmeasured), unmeasured);
    }
    part = rows;
    rows.open();
    return rows;
  }

  /// Returns all rows of the current flow, or null if it has failed.
  private @Nullable Operator received(FlowSet from) {
    for (FlowFrame frame = from.pull(context); frame != null; frame = from.pull(context)) {
      Operator rows = new EncodedRows(frame.batches(), plan.types());
      if (frame.last()) {
        note(frame.efforts());
        return spool == null ? rows : new SpilledRows(spooled(rows));
      }
      if (!frame.batches().isEmpty()) {
        spooled(rows);
      }
    }
    return null;
  }

  private SpillFile spooled(Operator rows) {
    SpillFile file = spool == null ? context.spill().create(plan.types()) : spool;
    spool = file;
    long before = file.bytes();
    for (Batch batch = rows.next(); batch != null; batch = rows.next()) {
      context.evaluation().checkCancelled();
      file.append(batch);
    }
    context.noteSpill(plan, file.bytes() - before);
    return file;
  }

  private void note(List<FlowFrame.StageStats> efforts) {
    PlanProfile profile = context.profile();
    for (int i = 0; profile != null && i < efforts.size(); i++) {
      profile.measure(plan.stages().get(i)).addRun(efforts.get(i));
    }
  }

  private void closePart() {
    if (part != null) {
      part.close();
      part = null;
    }
    if (spool != null) {
      spool.close();
      spool = null;
    }
  }

  @Override
  public void close() {
    closePart();
    if (flows != null) {
      flows.close();
      flows = null;
    }
    if (merge != null) {
      merge.close();
      merge = null;
    }
    broadcasts.forEach(Operator::close);
    whole.close();
  }
}
