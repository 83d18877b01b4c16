package io.massifdb.execution.operator.gather;

import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.flow.FlowFailedException;
import io.massifdb.execution.flow.FlowFrame;
import io.massifdb.execution.flow.FlowRequest.Address;
import io.massifdb.execution.flow.FlowTargets;
import io.massifdb.execution.flow.Inflow;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.operator.scan.ScanOperator;
import io.massifdb.execution.operator.scan.SpanEncoder;
import io.massifdb.execution.operator.sort.ExternalSort;
import io.massifdb.execution.operator.sort.RowOrder;
import io.massifdb.execution.profile.PlanProfile;
import io.massifdb.execution.spill.RowSpool;
import io.massifdb.execution.spill.SpillFile;
import io.massifdb.execution.usage.Reads;
import io.massifdb.expression.codec.BatchCodec;
import io.massifdb.expression.hashtable.KeyFilter;
import io.massifdb.expression.program.ScanProgram;
import io.massifdb.expression.vector.Batch;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.ScanFilter;
import io.massifdb.planner.plan.Distribution;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.IndexScan;
import io.massifdb.planner.plan.PhysicalPlan.Shuffle;
import io.massifdb.planner.plan.PhysicalPlan.Sort;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A Gather with Shuffles below it. It runs its input locally in the same cases as
/// [GatherOperator], and also if any flow fails. That is safe because it receives all rows of all
/// flows before passing one on.
public final class ShuffledGatherOperator implements Operator {
  private record Feeders(Shuffle shuffle, List<Address> flows) {}

  private final PhysicalPlan.Gather plan;
  private final Operator whole;
  private final Function<PhysicalPlan, BroadcastOperator> broadcastOf;
  private final List<BroadcastOperator> broadcasts;
  private final ExecutionContext context;
  private final List<Feeders> feeders = new ArrayList<>();
  private final Map<Integer, SpillFile> runs = new TreeMap<>();
  private boolean restricted;
  private int scansStarted;
  private @Nullable RowSpool spool;
  private @Nullable ExternalSort merge;
  private @Nullable Supplier<@Nullable Batch> gathered;

  /// @param whole the input as a single partition
  /// @param broadcastOf maps a Broadcast node to its operator within `whole`
  public ShuffledGatherOperator(
      PhysicalPlan.Gather plan,
      Operator whole,
      Function<PhysicalPlan, BroadcastOperator> broadcastOf,
      ExecutionContext context) {
    this.plan = plan;
    this.whole = whole;
    this.broadcastOf = broadcastOf;
    this.broadcasts = plan.broadcasts().stream().map(broadcastOf).toList();
    this.context = context;
  }

  @Override
  public void restrict(int column, KeyFilter keys) {
    restricted = true;
    whole.restrict(column, keys);
  }

  @Override
  public void open() {
    ShuffleSet possible = restricted ? null : locate();
    restricted = false;
    if (possible != null && BroadcastOperator.collectAll(broadcasts) && gather(possible)) {
      broadcasts.forEach(Operator::close);
    } else {
      whole.open();
    }
  }

  private @Nullable ShuffleSet locate() {
    List<KeySpans> scans = new ArrayList<>();
    for (PhysicalPlan root : plan.fragments()) {
      if (Distribution.stages(root).getLast() instanceof IndexScan scan) {
        List<KeySpan> spans =
            new SpanEncoder(scan.index(), context.evaluation()).spans(scan.spans());
        if (spans.isEmpty()) {
          return null;
        }
        scans.add(new KeySpans(spans));
      }
    }
    for (KeySpans scan : scans) {
      FlowTargets possible = context.data().reads().flows(scan);
      if (possible != null) {
        return ShuffleSet.of(possible.flows(), possible.transaction(), scans);
      }
    }
    return null;
  }

  /// False when a flow has failed.
  private boolean gather(ShuffleSet flows) {
    scansStarted = 0;
    try (flows) {
      List<FlowFrame> ends = receive(flows.read(start(flows, plan.input(), null), context));
      if (context.profile() != null) {
        ends.forEach(end -> note(plan.stages(), end.efforts(), 0));
        feeders.forEach(each -> noteReports(flows, each));
      }
      return true;
    } catch (FlowFailedException _) {
      discard();
      return false;
    } finally {
      feeders.clear();
    }
  }

  /// Starts the fragments in the order of [PhysicalPlan.Gather#fragments].
  private List<Address> start(ShuffleSet flows, PhysicalPlan root, @Nullable Shuffle above) {
    List<List<Address>> inputs = new ArrayList<>();
    for (Shuffle shuffle : Distribution.shuffles(root)) {
      inputs.add(start(flows, shuffle.input(), shuffle));
      feeders.add(new Feeders(shuffle, inputs.getLast()));
    }
    IndexScan scan = Distribution.stages(root).getLast() instanceof IndexScan leaf ? leaf : null;
    ScanProgram program = scan == null ? null : ScanOperator.program(scan, context.evaluation());
    Fragment fragment =
        new Fragment(
            root,
            program,
            Distribution.broadcasts(root).stream()
                .map(broadcastOf)
                .map(BroadcastOperator::collected)
                .toList(),
            above == null ? List.of() : above.keys(),
            scan == null ? null : Fragment.Counted.of(scan));
    if (scan != null) {
      Reads.scan(context.data().usage(), scan, 1, 0);
    }
    return flows.start(
        new ShuffleSet.Job(
            FragmentCodec.encode(fragment, context.evaluation()),
            scan == null ? -1 : scansStarted++,
            program == null ? null : new ScanFilter(program.encode(), false),
            inputs,
            above != null,
            plan.fragments().size()),
        context);
  }

  /// Takes all rows, and returns the last frames.
  private List<FlowFrame> receive(Inflow inflow) {
    List<FlowFrame> ends = new ArrayList<>();
    RowSpool rows = new RowSpool(plan.types(), context.workspace());
    spool = rows;
    for (Inflow.Arrival arrival = inflow.next(); arrival != null; arrival = inflow.next()) {
      for (byte[] encoded : arrival.frame().batches()) {
        Batch batch = BatchCodec.decode(encoded, plan.types());
        if (plan.input() instanceof Sort) {
          runs.computeIfAbsent(arrival.source(), _ -> context.spill().create(plan.types()))
              .append(batch);
        } else {
          rows.append(batch);
        }
      }
      if (arrival.frame().last()) {
        ends.add(arrival.frame());
      }
    }
    gathered = plan.input() instanceof Sort sort ? merged(sort)::next : rows.reader();
    return ends;
  }

  private ExternalSort merged(Sort sort) {
    ExternalSort all = new ExternalSort(plan.types(), new RowOrder(sort.keys()), context);
    merge = all;
    for (SpillFile run : runs.values()) {
      context.noteSpill(plan, run.bytes());
      all.addRun(run);
    }
    all.finish();
    return all;
  }

  /// A flow whose rows were not all needed has no report yet, and answers with an empty frame.
  private void noteReports(ShuffleSet flows, Feeders each) {
    List<PhysicalPlan> nodes = new ArrayList<>(Distribution.stages(each.shuffle().input()));
    nodes.addFirst(each.shuffle());
    for (Address flow : each.flows()) {
      note(
          nodes,
          Objects.requireNonNull(flows.read(List.of(flow), context).next()).frame().efforts(),
          1);
    }
  }

  /// A Shuffle shows the statistics of the flows that feed it, not of those that read it.
  private void note(List<PhysicalPlan> nodes, List<FlowFrame.StageStats> efforts, int firstStage) {
    PlanProfile profile = Objects.requireNonNull(context.profile());
    for (int i = 0; i < efforts.size(); i++) {
      if (i < firstStage || !(nodes.get(i) instanceof Shuffle)) {
        profile.measure(nodes.get(i)).addRun(efforts.get(i));
      }
    }
  }

  @Override
  public @Nullable Batch next() {
    return gathered == null ? whole.next() : gathered.get();
  }

  private void discard() {
    gathered = null;
    if (spool != null) {
      spool.close();
      spool = null;
    }
    if (merge != null) {
      merge.close();
      merge = null;
    }
    runs.values().forEach(SpillFile::close);
    runs.clear();
  }

  @Override
  public void close() {
    discard();
    broadcasts.forEach(Operator::close);
    whole.close();
  }
}
