package io.massifdb.execution.operator.gather;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.massifdb.execution.operator.scan.ProgramBinder;
import io.massifdb.execution.proto.FlowProto;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.ExpressionCodec;
import io.massifdb.expression.program.ScanAggregation;
import io.massifdb.expression.program.ScanProgram;
import io.massifdb.expression.tree.Expression;
import io.massifdb.planner.plan.AggregateCall;
import io.massifdb.planner.plan.Distribution;
import io.massifdb.planner.plan.JoinKind;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.Aggregate;
import io.massifdb.planner.plan.PhysicalPlan.Compute;
import io.massifdb.planner.plan.PhysicalPlan.HashJoin;
import io.massifdb.planner.plan.PhysicalPlan.IndexScan;
import io.massifdb.planner.plan.PhysicalPlan.PartialAggregate;
import io.massifdb.planner.plan.PhysicalPlan.Shuffle;
import io.massifdb.planner.plan.PhysicalPlan.Sort;
import io.massifdb.planner.plan.PhysicalPlan.TopN;
import io.massifdb.planner.plan.SortKey;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Encodes and decodes a [Fragment].
public final class FragmentCodec {
  private final ProgramBinder binder;
  private final Iterator<List<byte[]>> broadcasts;

  private FragmentCodec(Fragment fragment, EvaluationContext session) {
    this.binder = new ProgramBinder(session);
    this.broadcasts = fragment.broadcasts().iterator();
  }

  /// @param session evaluates the subexpressions that reference no column
  static byte[] encode(Fragment fragment, EvaluationContext session) {
    FragmentCodec codec = new FragmentCodec(fragment, session);
    var out = FlowProto.Fragment.newBuilder().addAllKeys(codec.bytesOfAll(fragment.keys()));
    if (fragment.scan() != null) {
      out.setScanProgram(ByteString.copyFrom(fragment.scan().encode()));
    }
    if (fragment.counted() != null) {
      out.setCountedTable(fragment.counted().tableId())
          .setCountedIndex(fragment.counted().indexId());
    }
    Distribution.stages(fragment.root())
        .reversed()
        .forEach(stage -> out.addStages(codec.stage(stage)));
    return out.build().toByteArray();
  }

  private FlowProto.Stage.Builder stage(PhysicalPlan plan) {
    var out = FlowProto.Stage.newBuilder().addAllColumns(columnsOf(plan));
    return switch (plan) {
      case IndexScan _ -> out.setScan(true);
      case Shuffle _ -> out.setShuffle(true);
      case Aggregate aggregate -> out.setGrouping(grouping(aggregate));
      case Compute compute ->
          out.setCompute(
              FlowProto.Compute.newBuilder()
                  .setFilter(bytes(compute.filter()))
                  .setProjects(compute.projections() != null)
                  .addAllProjections(
                      bytesOfAll(Objects.requireNonNullElse(compute.projections(), List.of()))));
      case HashJoin join ->
          out.setJoin(
              FlowProto.Join.newBuilder()
                  .setKind(join.kind().name())
                  .addAllLeftKeys(bytesOfAll(join.leftKeys()))
                  .addAllRightKeys(bytesOfAll(join.rightKeys()))
                  .addAllNullEqual(join.nullEqual())
                  .setCondition(bytes(join.condition()))
                  .addAllRightColumns(columnsOf(join.right()))
                  .setRightShuffled(join.right() instanceof Shuffle)
                  .addAllRightBatches(
                      join.right() instanceof Shuffle
                          ? List.of()
                          : broadcasts.next().stream().map(ByteString::copyFrom).toList()));
      case PartialAggregate partial ->
          out.setAggregation(ByteString.copyFrom(partial.aggregation().encode()));
      case Sort sort -> out.setOrder(order(sort.keys()));
      case TopN top -> out.setOrder(order(top.keys()).setLimit(bytes(top.limit())));
      default -> throw new AssertionError("no stage of a flow: " + plan);
    };
  }

  private static FlowProto.Grouping.Builder grouping(Aggregate aggregate) {
    var out = FlowProto.Grouping.newBuilder();
    List<ScanAggregation.Call> calls = new ArrayList<>();
    for (AggregateCall call : aggregate.calls()) {
      calls.add(
          new ScanAggregation.Call(
              call.function(), call.arguments(), call.filterColumn(), call.type()));
      out.addDistinct(call.distinct()).addMerges(call.merges());
    }
    return out.setAggregation(
        ByteString.copyFrom(new ScanAggregation(aggregate.groups(), calls).encode()));
  }

  private static Aggregate grouping(
      List<OutputColumn> columns, PhysicalPlan input, FlowProto.Grouping in) {
    ScanAggregation aggregation = ScanAggregation.decode(in.getAggregation().toByteArray());
    List<AggregateCall> calls = new ArrayList<>();
    for (ScanAggregation.Call call : aggregation.calls()) {
      calls.add(
          new AggregateCall(
              call.function(),
              call.arguments(),
              call.type(),
              in.getDistinct(calls.size()),
              call.filterColumn(),
              List.of(),
              in.getMerges(calls.size())));
    }
    List<Integer> places = IntStream.range(0, aggregation.groups().size()).boxed().toList();
    return new Aggregate(columns, input, aggregation.groups(), List.of(places), calls);
  }

  private static FlowProto.Order.Builder order(List<SortKey> keys) {
    var out = FlowProto.Order.newBuilder();
    keys.forEach(key ->
        out.addKeys(
            FlowProto.SortKey.newBuilder()
                .setColumn(key.column())
                .setDescending(key.descending())
                .setNullsFirst(key.nullsFirst())));
    return out;
  }

  private List<ByteString> columnsOf(PhysicalPlan plan) {
    return plan.types().stream().map(type -> bytes(new Expression.Column(0, type))).toList();
  }

  private List<ByteString> bytesOfAll(List<Expression> expressions) {
    return expressions.stream().map(this::bytes).toList();
  }

  private ByteString bytes(@Nullable Expression expression) {
    return expression == null
        ? ByteString.EMPTY
        : ByteString.copyFrom(ExpressionCodec.encode(binder.bind(expression)));
  }

  /// @throws IllegalArgumentException if the bytes are malformed or come from a later version
  public static Fragment decode(byte[] bytes) {
    FlowProto.Fragment in;
    try {
      in = FlowProto.Fragment.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("malformed fragment", e);
    }
    boolean shuffled = in.getStages(0).hasShuffle();
    PhysicalPlan root = source(in.getStages(0).getColumnsList(), shuffled);
    List<List<byte[]>> broadcasts = new ArrayList<>();
    for (FlowProto.Stage stage : in.getStagesList().subList(1, in.getStagesCount())) {
      root = above(root, stage);
      if (stage.hasJoin() && !stage.getJoin().getRightShuffled()) {
        broadcasts.add(
            stage.getJoin().getRightBatchesList().stream().map(ByteString::toByteArray).toList());
      }
    }
    return new Fragment(
        root,
        shuffled ? null : ScanProgram.decode(in.getScanProgram().toByteArray()),
        broadcasts,
        expressions(in.getKeysList()),
        in.getCountedTable() == 0
            ? null
            : new Fragment.Counted(in.getCountedTable(), in.getCountedIndex()));
  }

  private static PhysicalPlan above(PhysicalPlan input, FlowProto.Stage stage) {
    List<OutputColumn> columns = leaf(stage.getColumnsList()).columns();
    return switch (stage.getKindCase()) {
      case COMPUTE -> {
        var in = stage.getCompute();
        yield new Compute(
            columns,
            input,
            optional(in.getFilter()),
            in.getProjects() ? expressions(in.getProjectionsList()) : null);
      }
      case JOIN -> {
        var in = stage.getJoin();
        yield new HashJoin(
            columns,
            input,
            source(in.getRightColumnsList(), in.getRightShuffled()),
            JoinKind.valueOf(in.getKind()),
            expressions(in.getLeftKeysList()),
            expressions(in.getRightKeysList()),
            in.getNullEqualList(),
            optional(in.getCondition()),
            /* ordered= */ false);
      }
      case AGGREGATION ->
          new PartialAggregate(
              columns, input, ScanAggregation.decode(stage.getAggregation().toByteArray()));
      case ORDER -> {
        List<SortKey> keys =
            stage.getOrder().getKeysList().stream()
                .map(key -> new SortKey(key.getColumn(), key.getDescending(), key.getNullsFirst()))
                .toList();
        Expression limit = optional(stage.getOrder().getLimit());
        yield limit == null ? new Sort(input, keys) : new TopN(input, keys, limit, null);
      }
      case GROUPING -> grouping(columns, input, stage.getGrouping());
      case SCAN, SHUFFLE, KIND_NOT_SET -> throw new IllegalArgumentException("unknown stage");
    };
  }

  private static PhysicalPlan source(List<ByteString> columns, boolean shuffled) {
    return shuffled ? new Shuffle(leaf(columns), List.of()) : leaf(columns);
  }

  private static PhysicalPlan leaf(List<ByteString> columns) {
    return new PhysicalPlan.Values(
        expressions(columns).stream().map(column -> new OutputColumn("", column.type())).toList(),
        List.of());
  }

  private static List<Expression> expressions(List<ByteString> all) {
    return all.stream().map(bytes -> ExpressionCodec.decode(bytes.toByteArray())).toList();
  }

  private static @Nullable Expression optional(ByteString bytes) {
    return bytes.isEmpty() ? null : ExpressionCodec.decode(bytes.toByteArray());
  }
}
