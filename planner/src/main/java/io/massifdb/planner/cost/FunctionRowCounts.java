package io.massifdb.planner.cost;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Constant;
import io.massifdb.planner.peek.Peeking;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.scalar.ConstantFolder;
import java.util.List;

/// Estimates the rows of a function in FROM.
final class FunctionRowCounts {
  private static final double UNKNOWN = 1000;

  /// The assumed length of an array that is known only when the plan runs.
  private static final double ELEMENTS = 10;

  private FunctionRowCounts() {}

  static double of(PhysicalPlan.FunctionScan scan) {
    List<Expression> arguments = Each.map(scan.arguments(), ConstantFolder::fold);
    double rows =
        switch (scan.function().name()) {
          case "unnest", "generate_subscripts", "_pg_expandarray" ->
              arguments.getFirst().type().isArray()
                  ? Peeking.count(arguments.getFirst(), ELEMENTS)
                  : ELEMENTS;
          case "generate_series" ->
              arguments.size() == 2
                      && arguments.get(0) instanceof Constant(Long first, _)
                      && arguments.get(1) instanceof Constant(Long last, _)
                  ? (double) last - first + 1
                  : UNKNOWN;
          default -> UNKNOWN;
        };
    return Math.max(1, rows);
  }
}
