package io.massifdb.execution;

import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.operator.AppendOperator;
import io.massifdb.execution.operator.ChosenPartitions;
import io.massifdb.execution.operator.ComputeOperator;
import io.massifdb.execution.operator.FunctionScanOperator;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.operator.OperatorBuilder;
import io.massifdb.execution.operator.ScopedEvaluation;
import io.massifdb.execution.operator.SingleRows;
import io.massifdb.execution.operator.ValuesOperator;
import io.massifdb.execution.operator.ValuesRecognizer;
import io.massifdb.execution.operator.aggregate.AggregateOperator;
import io.massifdb.execution.operator.aggregate.DistinctOperator;
import io.massifdb.execution.operator.aggregate.PartialAggregateOperator;
import io.massifdb.execution.operator.aggregate.SetDifferenceOperator;
import io.massifdb.execution.operator.apply.ApplyOperator;
import io.massifdb.execution.operator.apply.BatchedReads;
import io.massifdb.execution.operator.apply.OuterRow;
import io.massifdb.execution.operator.apply.PartitionsAheadOperator;
import io.massifdb.execution.operator.apply.StreamingApplyOperator;
import io.massifdb.execution.operator.apply.TrialEnded;
import io.massifdb.execution.operator.cte.CteRows;
import io.massifdb.execution.operator.cte.RecursionOperator;
import io.massifdb.execution.operator.cte.WithCtesOperator;
import io.massifdb.execution.operator.cte.WorkingTableOperator;
import io.massifdb.execution.operator.gather.BroadcastOperator;
import io.massifdb.execution.operator.gather.GatherOperator;
import io.massifdb.execution.operator.gather.ShuffledGatherOperator;
import io.massifdb.execution.operator.join.LookupJoinOperator;
import io.massifdb.execution.operator.join.MergeJoinOperator;
import io.massifdb.execution.operator.join.NestedLoopJoinOperator;
import io.massifdb.execution.operator.join.SpillingHashJoin;
import io.massifdb.execution.operator.scan.InvertedScanOperator;
import io.massifdb.execution.operator.scan.KeyLookupOperator;
import io.massifdb.execution.operator.scan.LockRowsOperator;
import io.massifdb.execution.operator.scan.LookupInput;
import io.massifdb.execution.operator.scan.PointGetOperator;
import io.massifdb.execution.operator.scan.Retester;
import io.massifdb.execution.operator.scan.ScanOperator;
import io.massifdb.execution.operator.scan.SystemTableOperator;
import io.massifdb.execution.operator.scan.VectorScanOperator;
import io.massifdb.execution.operator.sort.IncrementalOperator;
import io.massifdb.execution.operator.sort.LimitOperator;
import io.massifdb.execution.operator.sort.MergeAppendOperator;
import io.massifdb.execution.operator.sort.SortOperator;
import io.massifdb.execution.operator.sort.TopNOperator;
import io.massifdb.execution.operator.window.WindowOperator;
import io.massifdb.execution.profile.PlanProfile;
import io.massifdb.execution.write.ChangedRows;
import io.massifdb.execution.write.ConflictUpdate;
import io.massifdb.execution.write.DeleteOperator;
import io.massifdb.execution.write.InsertOperator;
import io.massifdb.execution.write.InsteadOfOperator;
import io.massifdb.execution.write.TargetRows;
import io.massifdb.execution.write.UpdateOperator;
import io.massifdb.execution.write.WritingOperator;
import io.massifdb.execution.write.erasure.ErasableScans;
import io.massifdb.execution.write.erasure.ErasingScan;
import io.massifdb.execution.write.partition.LeafWriters;
import io.massifdb.execution.write.partition.PartitionedWriteOperator;
import io.massifdb.execution.write.step.MergeOperator;
import io.massifdb.execution.write.step.StepRows;
import io.massifdb.execution.write.step.StepsOperator;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.Conflict;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.Aggregate;
import io.massifdb.planner.plan.PhysicalPlan.Apply;
import io.massifdb.planner.plan.PhysicalPlan.Compute;
import io.massifdb.planner.plan.PhysicalPlan.Delete;
import io.massifdb.planner.plan.PhysicalPlan.FunctionScan;
import io.massifdb.planner.plan.PhysicalPlan.HashJoin;
import io.massifdb.planner.plan.PhysicalPlan.IndexScan;
import io.massifdb.planner.plan.PhysicalPlan.Insert;
import io.massifdb.planner.plan.PhysicalPlan.KeyLookup;
import io.massifdb.planner.plan.PhysicalPlan.Limit;
import io.massifdb.planner.plan.PhysicalPlan.LookupJoin;
import io.massifdb.planner.plan.PhysicalPlan.MergeJoin;
import io.massifdb.planner.plan.PhysicalPlan.NestedLoopJoin;
import io.massifdb.planner.plan.PhysicalPlan.PartialAggregate;
import io.massifdb.planner.plan.PhysicalPlan.PointGet;
import io.massifdb.planner.plan.PhysicalPlan.Recursion;
import io.massifdb.planner.plan.PhysicalPlan.SetOperation;
import io.massifdb.planner.plan.PhysicalPlan.Sort;
import io.massifdb.planner.plan.PhysicalPlan.Step;
import io.massifdb.planner.plan.PhysicalPlan.StoredScan;
import io.massifdb.planner.plan.PhysicalPlan.SystemTableScan;
import io.massifdb.planner.plan.PhysicalPlan.TopN;
import io.massifdb.planner.plan.PhysicalPlan.Update;
import io.massifdb.planner.plan.PhysicalPlan.Values;
import io.massifdb.planner.plan.PhysicalPlan.Window;
import io.massifdb.planner.plan.PhysicalPlan.WithSteps;
import io.massifdb.planner.plan.PhysicalPlan.WorkingTable;
import io.massifdb.planner.plan.SortKey;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Turns plan nodes into operators, for one run.
public final class OperatorFactory implements OperatorBuilder {
  private final ExecutionContext context;
  private final ScopedEvaluation evaluation;
  private final Map<String, RecursionOperator.WorkingRows> recursions = new TreeMap<>();
  private final Map<Integer, CteRows> ctes = new TreeMap<>();

  private final IdentityHashMap<PhysicalPlan, Operator> given = new IdentityHashMap<>(1);
  private Map<String, StepRows> stored = new TreeMap<>();
  private final ChangedRows changed;

  /// The step results that the subtree being built reads.
  private Set<StepRows> read = new HashSet<>();

  /// The innermost [WithSteps] around the node being built.
  private @Nullable WithSteps enclosing;

  /// The partitions that a row-by-row MERGE writes. Their operators are created at run time, when
  /// [#enclosing] is null again.
  private Set<Long> mergedLeaves = Set.of();

  /// The CTEs whose rows the operators of a trial may read, but not compute.
  private final Set<CteRows> foreignCtes = new HashSet<>();

  /// They outlast the creation of their operators, since partitions get theirs at run time.
  private final List<ErasingDelete> erasingDeletes = new ArrayList<>(0);

  private static final class ErasingDelete {
    final Map<IndexScan, TableLayout> scans;
    @Nullable WritingOperator operator;

    ErasingDelete(Map<IndexScan, TableLayout> scans) {
      this.scans = scans;
    }
  }

  public OperatorFactory(ExecutionContext session) {
    this(session, new ScopedEvaluation(session.evaluation()));
  }

  private OperatorFactory(ExecutionContext session, ScopedEvaluation evaluation) {
    this.evaluation = evaluation;
    this.context = session.withEvaluation(evaluation);
    this.changed = new ChangedRows(context);
  }

  ScopedEvaluation scope() {
    return evaluation;
  }

  /// The caller that runs a writing plan must close the result.
  ChangedRows changedRows() {
    return changed;
  }

  @Override
  public Operator create(PhysicalPlan plan) {
    Operator operator = given.containsKey(plan) ? given.get(plan) : operator(plan);
    // A broadcast is measured where its rows are collected.
    return operator instanceof BroadcastOperator ? operator : measured(plan, operator);
  }

  private Operator measured(PhysicalPlan plan, Operator operator) {
    PlanProfile profile = context.profile();
    return profile == null ? operator : profile.measured(plan, operator);
  }

  private Operator operator(PhysicalPlan plan) {
    EvaluationContext scope = evaluation;
    Values rows =
        context.profile() == null && given.isEmpty()
            ? ValuesRecognizer.of(plan, context.parts())
            : null;
    if (rows != null) {
      return new ValuesOperator(rows, batchRows(plan), scope, context.parts());
    }
    return switch (plan) {
      case IndexScan scan -> scan(scan);
      case PhysicalPlan.InvertedScan scan -> new InvertedScanOperator(scan, context, scope);
      case PhysicalPlan.VectorScan scan ->
          new VectorScanOperator(scan, context, scope, () -> create(scan.exact()));
      case PointGet get ->
          new PointGetOperator(get, batchRows(plan), context.data(), scope, context.parts());
      case KeyLookup lookup -> new KeyLookupOperator(lookup, input(lookup), context.data(), scope);
      case PhysicalPlan.LockRows lock -> lockRows(lock);
      case PhysicalPlan.Append append ->
          readsAhead(append) ? partitionsAhead(append) : partitions(append, all -> all);
      case PhysicalPlan.PartitionedWrite write -> erasing(write, () -> partitionedWrite(write));
      case SystemTableScan scan -> new SystemTableOperator(scan, context, scope);
      case FunctionScan scan -> new FunctionScanOperator(scan, scope);
      case Values values -> new ValuesOperator(values, batchRows(plan), scope, context.parts());

      case Compute compute -> new ComputeOperator(compute, input(compute), scope, context.parts());
      case Aggregate aggregate ->
          incremental(aggregate, input -> new AggregateOperator(aggregate, input, context));
      case PartialAggregate(var _, IndexScan scan, var aggregation) ->
          new ScanOperator(
              scan, aggregation, context.data(), scope, context.parts(), context.profile());
      case PartialAggregate partial ->
          new PartialAggregateOperator(partial, create(partial.input()), context);
      case PhysicalPlan.Gather gather -> gather(gather);
      case PhysicalPlan.Shuffle shuffle -> create(shuffle.input());
      case PhysicalPlan.Broadcast broadcast ->
          new BroadcastOperator(measured(broadcast, create(broadcast.input())), broadcast.types());
      case Sort sort -> incremental(sort, input -> new SortOperator(sort, input, context));
      case TopN top -> new TopNOperator(top, create(top.input()), context);
      case Limit limit -> new LimitOperator(limit, create(limit.input()), scope);
      case Window window ->
          incremental(window, input -> new WindowOperator(window, input, context));
      case HashJoin join ->
          new SpillingHashJoin(join, create(join.left()), create(join.right()), context);
      case MergeJoin join ->
          new MergeJoinOperator(join, create(join.left()), create(join.right()), context);
      case NestedLoopJoin join ->
          new NestedLoopJoinOperator(join, create(join.left()), create(join.right()), context);
      case LookupJoin join -> new LookupJoinOperator(join, lookupInput(join), context);
      case Apply apply -> apply(apply);
      case SetOperation operation -> setOperation(operation);
      case Recursion recursion -> recursion(recursion);
      case WithSteps steps -> steps(steps);
      case PhysicalPlan.WithCtes with -> withCtes(with);
      case PhysicalPlan.CteScan scan -> cteScan(scan.id());
      case StoredScan scan -> {
        read.add(stored(scan.name()));
        yield stored(scan.name()).reader();
      }
      case WorkingTable working -> new WorkingTableOperator(working(working.name()));
      case PhysicalPlan.Mutation change when change.duties().ofView() ->
          InsteadOfOperator.of(change, create(change.input()), Executor::findsRow, context);
      case Insert insert -> insert(insert);
      case Update update ->
          new UpdateOperator(
              update, create(update.input()), targets(update), Executor::findsRow, context);
      case Delete delete ->
          erasing(
              delete,
              () -> new DeleteOperator(delete, create(delete.input()), targets(delete), context));
    };
  }

  private Operator scan(IndexScan plan) {
    for (ErasingDelete delete : erasingDeletes) {
      TableLayout table = delete.scans.get(plan);
      if (table != null) {
        return new ErasingScan(
            plan,
            table,
            context,
            () -> !changed.tracks(table),
            rows -> Objects.requireNonNull(delete.operator).count(rows));
      }
    }
    return new ScanOperator(plan, context.data(), evaluation, context.parts());
  }

  /// Creates the operator of a statement, whose scans may erase rows if it is a DELETE.
  private Operator erasing(PhysicalPlan.Mutation plan, Supplier<WritingOperator> operator) {
    Map<IndexScan, TableLayout> scans = ErasableScans.of(plan, context.parts());
    if (scans.isEmpty() || context.isRowByRow(plan)) {
      return operator.get();
    }
    ErasingDelete delete = new ErasingDelete(scans);
    erasingDeletes.add(delete);
    delete.operator = operator.get();
    return delete.operator;
  }

  private Operator partition(PhysicalPlan read) {
    context.partitions().read(read);
    return create(read);
  }

  private Operator incremental(PhysicalPlan.Incremental plan, UnaryOperator<Operator> operation) {
    return IncrementalOperator.of(plan, create(plan.input()), operation, evaluation);
  }

  private Operator partitions(PhysicalPlan.Append plan, UnaryOperator<List<Operator>> edit) {
    ChosenPartitions chosen = new ChosenPartitions(plan, this::partition, evaluation);
    return appended(plan, () -> edit.apply(chosen.get()), plan.mergeKeys());
  }

  private boolean readsAhead(PhysicalPlan.Append plan) {
    return !plan.single()
        && context.data().reads().hasDistantRanges()
        && given.isEmpty()
        && !context.isRowByRow(plan)
        && plan.isReadOnly();
  }

  private Operator partitionsAhead(PhysicalPlan.Append plan) {
    DataAccess data = BatchedReads.over(context);
    OperatorFactory original = nested(context.withProfile(null), evaluation);
    return new PartitionsAheadOperator(
        plan,
        edit -> nested(context.withData(data), evaluation).partitions(plan, edit),
        data,
        evaluation,
        (trialData, trialScope, edit) ->
            original.forTrial(trialData, trialScope).partitions(plan, edit));
  }

  private Operator appended(
      PhysicalPlan plan, Supplier<List<Operator>> inputs, List<SortKey> mergeKeys) {
    return mergeKeys.isEmpty()
        ? new AppendOperator(inputs, evaluation)
        : new MergeAppendOperator(inputs, plan.types(), mergeKeys, evaluation);
  }

  private int batchRows(PhysicalPlan plan) {
    return context.isRowByRow(plan) ? 1 : Batch.CAPACITY;
  }

  private Operator input(PhysicalPlan.Unary plan) {
    Operator input = create(plan.input());
    return context.isRowByRow(plan) ? new SingleRows(input) : input;
  }

  private Operator lookupInput(LookupJoin plan) {
    Operator entries =
        given.containsKey(plan.input())
            ? null
            : LookupInput.of(plan, context.data(), evaluation, context.parts());
    return entries == null ? create(plan.input()) : measured(plan.input(), entries);
  }

  private Operator lockRows(PhysicalPlan.LockRows plan) {
    ScopedEvaluation scope = new ScopedEvaluation(evaluation);
    OperatorFactory inner = nested(context.withProfile(null), scope);
    inner.read = new HashSet<>();
    Retester retester =
        new Retester(plan.retest(), scope, () -> inner.withCtes(plan.retest().query()));
    return new LockRowsOperator(plan, create(plan.input()), retester, context.data(), evaluation);
  }

  private Operator apply(Apply plan) {
    Operator left = create(plan.left());
    OuterRow outer = new OuterRow(evaluation, plan.id());
    if (plan.kind().outputsBothSides() && context.isRowByRow(plan.right())) {
      return new StreamingApplyOperator(
          plan, left, nested(context, outer).create(plan.right()), outer);
    }
    DataAccess data = BatchedReads.over(context);
    OperatorFactory inner = nested(context.withData(data), outer);
    // Copy the bindings now: the name of a recursion is rebound once its step has been built.
    OperatorFactory original = nested(context.withProfile(null), outer);
    return new ApplyOperator(
        plan,
        left,
        inner.create(plan.right()),
        outer,
        data,
        (trialData, trialScope) -> original.forTrial(trialData, trialScope).create(plan.right()),
        context);
  }

  private OperatorFactory forTrial(DataAccess data, ScopedEvaluation scope) {
    OperatorFactory trial = nested(context.withData(data), scope);
    trial.foreignCtes.addAll(ctes.values());
    trial.read = new HashSet<>();
    return trial;
  }

  /// Returns a factory for a subquery, which can read the CTEs and recursions in scope.
  private OperatorFactory nested(ExecutionContext within, ScopedEvaluation scope) {
    OperatorFactory nested = new OperatorFactory(within, scope);
    nested.recursions.putAll(recursions);
    nested.ctes.putAll(ctes);
    nested.foreignCtes.addAll(foreignCtes);
    nested.stored = stored;
    nested.read = read;
    return nested;
  }

  private Operator cteScan(int id) {
    CteRows rows = Objects.requireNonNull(ctes.get(id));
    if (!foreignCtes.contains(rows)) {
      return rows.reader();
    }
    return rows.reader(() -> {
      throw new TrialEnded();
    });
  }

  private Operator insert(Insert plan) {
    addWriter(plan);
    ConflictUpdate update = onConflict(plan);
    if (update != null) {
      changed.track(plan.table());
    }
    return new InsertOperator(
        plan, create(plan.input()), update, changed, Executor::findsRow, context);
  }

  private WritingOperator partitionedWrite(PhysicalPlan.PartitionedWrite plan) {
    if (enclosing != null) {
      Object part = isInMerge() ? enclosing : plan;
      if (isInMerge() && context.isRowByRow(plan)) {
        mergedLeaves = plan.leaves().keySet();
      }
      changed.addWriter(plan.leaves().keySet(), part);
      context.references().checkAtEnd(plan.table().tableId());
    }
    return new PartitionedWriteOperator(
        plan,
        enclosing != null && isInMerge() ? enclosing.steps().getFirst().plan() : plan.input(),
        create(plan.input()),
        new LeafWriters(this, context.references()),
        changed,
        Executor::findsRow,
        context);
  }

  private TargetRows targets(PhysicalPlan.Mutation plan) {
    addWriter(plan);
    if (context.isRowByRow(plan)) {
      changed.track(plan.table()); // A join may produce the same target row again.
    }
    return new TargetRows(
        plan.table(),
        changed,
        isInMerge() || (enclosing == null && mergedLeaves.contains(plan.table().tableId())),
        context);
  }

  private void addWriter(PhysicalPlan.Mutation plan) {
    if (enclosing != null) {
      changed.addWriter(plan.table(), isInMerge() ? enclosing : plan);
      context.references().checkAtEnd(plan.table().tableId());
    }
  }

  private boolean isInMerge() {
    return enclosing != null && enclosing.outcome() == PhysicalPlan.Outcome.MERGE;
  }

  @Override
  public void give(PhysicalPlan node, Operator operator) {
    given.put(node, operator);
  }

  private Operator gather(PhysicalPlan.Gather plan) {
    List<PhysicalPlan.Broadcast> nodes = plan.broadcasts();
    IdentityHashMap<PhysicalPlan, BroadcastOperator> broadcasts = new IdentityHashMap<>();
    for (PhysicalPlan node : nodes) {
      BroadcastOperator rows = (BroadcastOperator) operator(node);
      broadcasts.put(node, rows);
      give(node, rows);
    }
    Function<PhysicalPlan, BroadcastOperator> broadcastOf =
        node -> Objects.requireNonNull(broadcasts.get(node));
    Operator whole = create(plan.input());
    return plan.stages().getLast() instanceof PhysicalPlan.Shuffle
        ? new ShuffledGatherOperator(plan, whole, broadcastOf, context)
        : new GatherOperator(
            plan, whole, nodes.stream().map(broadcastOf).toList(), OperatorFactory::new, context);
  }

  private @Nullable ConflictUpdate onConflict(Insert insert) {
    Conflict conflict = insert.conflict();
    if (conflict == null) {
      return null;
    }
    return switch (conflict.action()) {
      case Conflict.Nothing _ -> null;
      case Conflict.Assignments assignments ->
          ConflictUpdate.of(assignments, insert.table(), conflict.readsStamp(), evaluation);
      case Conflict.Query(PhysicalPlan query) ->
          ConflictUpdate.of(create(query), query.types(), evaluation);
    };
  }

  private Operator setOperation(SetOperation plan) {
    List<Operator> inputs = plan.inputs().stream().map(this::create).toList();
    return switch (plan.kind()) {
      case UNION -> {
        Operator all = appended(plan, () -> inputs, plan.mergeKeys());
        List<Integer> columns = IntStream.range(0, plan.columns().size()).boxed().toList();
        yield plan.all() ? all : new DistinctOperator(plan, columns, all, context);
      }
      case INTERSECT, EXCEPT -> new SetDifferenceOperator(plan, inputs, context);
    };
  }

  /// A recursive query that is referenced in several places runs once for each, possibly
  /// interleaved. So each instance gets its own working rows, although they share a name.
  private Operator recursion(Recursion plan) {
    Operator seed = create(plan.left());
    RecursionOperator.WorkingRows own = new RecursionOperator.WorkingRows();
    RecursionOperator.WorkingRows around = working(plan.name());
    recursions.put(plan.name(), own);
    Operator step = create(plan.right());
    recursions.put(plan.name(), around);
    return new RecursionOperator(plan, seed, step, own, context);
  }

  private WithCtesOperator withCtes(PhysicalPlan.WithCtes plan) {
    List<CteRows> own = new ArrayList<>();
    for (PhysicalPlan.Cte cte : plan.ctes()) {
      own.add(new CteRows(create(cte.plan()), cte.plan().types(), context));
      ctes.put(cte.id(), own.getLast());
    }
    return new WithCtesOperator(own, create(plan.body()));
  }

  private Operator steps(WithSteps plan) {
    WithSteps outer = enclosing;
    Set<StepRows> readByAll = read;
    enclosing = plan;
    List<StepsOperator.Part> parts = new ArrayList<>();
    for (Step step : plan.steps()) {
      read = new HashSet<>();
      Operator operator = create(step.plan());
      parts.add(new StepsOperator.Part(step, operator, stored(step.name()), read));
      readByAll.addAll(read);
    }
    read = new HashSet<>();
    Operator body = create(plan.body());
    Operator steps =
        isInMerge() && context.isRowByRow(plan)
            ? new MergeOperator(plan, parts, body, context)
            : new StepsOperator(plan, parts, body, read, context);
    readByAll.addAll(read);
    read = readByAll;
    enclosing = outer;
    return steps;
  }

  StepRows stored(String name) {
    return stored.computeIfAbsent(name, _ -> new StepRows());
  }

  private RecursionOperator.WorkingRows working(String name) {
    return recursions.computeIfAbsent(name, _ -> new RecursionOperator.WorkingRows());
  }
}
