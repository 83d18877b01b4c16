package io.massifdb.planner.scalar;

import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.planner.plan.ExpressionTree;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Bounds what replacing columns by their expressions adds to an expression. Through nested
/// projections that each name a column twice it would grow exponentially.
public final class Inlining {
  private static final int COPIED_NODES_MAX = 256;

  private Inlining() {}

  /// Whether the expression names computed columns so often that their copies would be large.
  ///
  /// @param projections by column; present for each that the expression reads
  public static boolean bloats(
      Expression expression, List<? extends @Nullable Expression> projections) {
    Set<Integer> seen = new HashSet<>();
    int[] copied = {0};
    return ExpressionTree.any(
        expression,
        node -> {
          if (node instanceof Column column && !seen.add(column.index())) {
            copied[0] +=
                ExpressionTree.size(Objects.requireNonNull(projections.get(column.index()))) - 1;
          }
          return copied[0] > COPIED_NODES_MAX;
        });
  }
}
