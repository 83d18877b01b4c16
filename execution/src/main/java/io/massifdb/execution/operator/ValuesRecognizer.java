package io.massifdb.execution.operator;

import io.massifdb.expression.tree.Expression;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.Compute;
import io.massifdb.planner.plan.PhysicalPlan.SetOperation;
import io.massifdb.planner.plan.PhysicalPlan.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Recognizes a VALUES list with parameters, which is planned as a union of one projection per row,
/// and turns it back into [Values]. That needs one operator instead of two per row.
public final class ValuesRecognizer {
  private static final PlanParts.Kind<PhysicalPlan, Optional<Values>> ROWS =
      new PlanParts.Kind<>(plan -> Optional.ofNullable(of(plan)));

  private ValuesRecognizer() {}

  /// Like [#of(PhysicalPlan)], but cached in `parts`.
  public static @Nullable Values of(PhysicalPlan plan, PlanParts parts) {
    return plan instanceof Values || plan instanceof Compute || plan instanceof SetOperation
        ? parts.get(ROWS, plan).orElse(null)
        : null;
  }

  /// Returns null if the plan is not such a list.
  public static @Nullable Values of(PhysicalPlan plan) {
    if (plan instanceof Values values) {
      return values;
    }
    List<List<Expression>> rows = new ArrayList<>();
    return add(plan, rows) ? new Values(plan.columns(), rows) : null;
  }

  private static boolean add(PhysicalPlan plan, List<List<Expression>> rows) {
    switch (plan) {
      case Values values -> rows.addAll(values.rows());
      case SetOperation union when union.all() && union.kind() == SetOperation.Kind.UNION -> {
        for (PhysicalPlan input : union.inputs()) {
          if (!add(input, rows)) {
            return false;
          }
        }
      }
      case Compute compute when compute.filter() == null && isOneRow(compute.input()) -> {
        List<Expression> row = compute.projections();
        if (row == null || hasColumns(row)) {
          return false;
        }
        rows.add(row);
      }
      default -> {
        return false;
      }
    }
    return true;
  }

  private static boolean isOneRow(PhysicalPlan plan) {
    return plan instanceof Values values
        && values.rows().size() == 1
        && ExpressionTree.areConstants(values.rows().getFirst());
  }

  private static boolean hasColumns(List<Expression> row) {
    for (Expression cell : row) {
      if (!(cell instanceof Expression.Parameter) && ExpressionTree.hasColumns(cell)) {
        return true;
      }
    }
    return false;
  }
}
