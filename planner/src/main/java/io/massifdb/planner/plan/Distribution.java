package io.massifdb.planner.plan;

import io.massifdb.expression.tree.Expression;
import io.massifdb.planner.plan.PhysicalPlan.Compute;
import io.massifdb.planner.plan.PhysicalPlan.HashJoin;
import io.massifdb.planner.plan.PhysicalPlan.IndexScan;
import io.massifdb.planner.plan.PhysicalPlan.Shuffle;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Where the rows of a plan node can be computed. No range or node is named, so that plans outlive
/// splits and moves.
public enum Distribution {
  SINGLE,
  /// In parts, on the nodes that hold the spans of the scan at its bottom. The result is the union
  /// of the parts.
  SPANS,
  /// In parts, one for each partition of the [Shuffle] at its bottom.
  PARTITIONS,
  /// All rows are copied to every node that needs them.
  BROADCAST;

  private static final Set<JoinKind> BY_LEFT_ROW =
      Set.of(JoinKind.INNER, JoinKind.LEFT, JoinKind.SEMI, JoinKind.ANTI);

  public static Distribution of(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.Broadcast _ -> BROADCAST;
      case IndexScan scan
          when scan.limit() == null
              && !scan.reverse()
              && scan.locking().equals(Locking.NONE)
              && !scan.spans().skips() ->
          SPANS;
      case Compute compute when travels(compute.filter()) && travel(compute.projections()) ->
          of(compute.input());
      case HashJoin join
          when travel(join.leftKeys()) && travel(join.rightKeys()) && travels(join.condition()) ->
          ofJoin(join);
      case Shuffle(PhysicalPlan.PartialAggregate partial, var _)
          when of(partial.input()).isSpread() ->
          PARTITIONS;
      case Shuffle shuffle when of(shuffle.input()).isSpread() -> PARTITIONS;
      case PhysicalPlan.Aggregate aggregate when aggregate.input() instanceof Shuffle ->
          of(aggregate.input());
      default -> SINGLE;
    };
  }

  private static Distribution ofJoin(HashJoin join) {
    if (join.left() instanceof Shuffle && join.right() instanceof Shuffle) {
      // An ordered join must keep the order of its left rows, which a shuffle loses.
      return !join.ordered() && of(join.right()) == PARTITIONS ? of(join.left()) : SINGLE;
    }
    return BY_LEFT_ROW.contains(join.kind()) && of(join.right()) == BROADCAST
        ? of(join.left())
        : SINGLE;
  }

  public boolean isSpread() {
    return this == SPANS || this == PARTITIONS;
  }

  /// The node, its first input, and so on down to a leaf or a [Shuffle].
  public static List<PhysicalPlan> stages(PhysicalPlan plan) {
    List<PhysicalPlan> stages = new ArrayList<>(List.of(plan));
    while (!stages.getLast().children().isEmpty() && !(stages.getLast() instanceof Shuffle)) {
      stages.add(stages.getLast().children().getFirst());
    }
    return stages;
  }

  /// The Shuffles that the [#stages] read, from the lowest to the highest.
  public static List<Shuffle> shuffles(PhysicalPlan plan) {
    return sources(plan, Shuffle.class);
  }

  /// The Broadcasts that the [#stages] read, from the lowest to the highest.
  public static List<PhysicalPlan.Broadcast> broadcasts(PhysicalPlan plan) {
    return sources(plan, PhysicalPlan.Broadcast.class);
  }

  private static <T> List<T> sources(PhysicalPlan plan, Class<T> kind) {
    return stages(plan).reversed().stream()
        .map(stage -> stage instanceof HashJoin join ? join.right() : stage)
        .filter(kind::isInstance)
        .map(kind::cast)
        .toList();
  }

  private static boolean travels(@Nullable Expression expression) {
    return expression == null || ExpressionTree.isPushable(expression);
  }

  private static boolean travel(@Nullable List<Expression> expressions) {
    return expressions == null || expressions.stream().allMatch(ExpressionTree::isPushable);
  }
}
