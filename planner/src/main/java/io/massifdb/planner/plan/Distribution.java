package io.massifdb.planner.plan;

import io.massifdb.expression.Expression;
import io.massifdb.planner.plan.PhysicalPlan.Compute;
import io.massifdb.planner.plan.PhysicalPlan.HashJoin;
import io.massifdb.planner.plan.PhysicalPlan.IndexScan;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Where the rows of a plan node can be computed. No range or node is named, so that plans outlive
/// splits and moves.
public enum Distribution {
  /// At the gateway alone.
  SINGLE,
  /// Piece by piece, wherever the spans of the scan at its bottom are: the rows of the pieces
  /// together are the rows of the whole.
  SPANS,
  /// All rows are wherever they are needed.
  BROADCAST;

  private static final Set<JoinKind> BY_LEFT_ROW =
      Set.of(JoinKind.INNER, JoinKind.LEFT, JoinKind.SEMI, JoinKind.ANTI);

  public static Distribution of(PhysicalPlan plan) {
    if (plan instanceof PhysicalPlan.Broadcast) {
      return BROADCAST;
    }
    boolean spread =
        switch (plan) {
          case IndexScan scan ->
              scan.limit() == null
                  && !scan.reverse()
                  && !scan.locking().locks()
                  && !scan.spans().skips();
          case Compute compute ->
              travels(compute.filter())
                  && travel(compute.projections())
                  && of(compute.input()) == SPANS;
          case HashJoin join ->
              BY_LEFT_ROW.contains(join.kind())
                  && travel(join.leftKeys())
                  && travel(join.rightKeys())
                  && travels(join.condition())
                  && of(join.right()) == BROADCAST
                  && of(join.left()) == SPANS;
          default -> false;
        };
    return spread ? SPANS : SINGLE;
  }

  /// The node, its first input, and so on down to a leaf.
  public static List<PhysicalPlan> stages(PhysicalPlan plan) {
    List<PhysicalPlan> stages = new ArrayList<>(List.of(plan));
    while (!stages.getLast().children().isEmpty()) {
      stages.add(stages.getLast().children().getFirst());
    }
    return stages;
  }

  private static boolean travels(@Nullable Expression expression) {
    return expression == null || ExpressionTree.isPushable(expression);
  }

  private static boolean travel(@Nullable List<Expression> expressions) {
    return expressions == null || expressions.stream().allMatch(ExpressionTree::isPushable);
  }
}
