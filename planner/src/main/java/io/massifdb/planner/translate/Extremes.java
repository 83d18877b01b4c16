package io.massifdb.planner.translate;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.expression.tree.Expression.Constant;
import io.massifdb.expression.tree.Expression.IsNull;
import io.massifdb.expression.tree.Expression.Not;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.algebra.RelTypes;
import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.algebra.Volatility;
import io.massifdb.planner.piece.FirstRows;
import io.massifdb.planner.piece.Piece;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.SetOperation;
import java.util.List;
import java.util.SortedSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rel.logical.LogicalTableScan;
import org.jspecify.annotations.Nullable;

/// MIN and MAX over a table or a union of tables need one row each where an index has the order.
public final class Extremes {
  private Extremes() {}

  /// Returns a replacement for the aggregate's input that reads only the extreme rows, or null if
  /// more are needed.
  ///
  /// @param needed columns of the input
  public static @Nullable Piece rows(
      Aggregate aggregate, SortedSet<Integer> needed, RelTranslator translator) {
    List<AggregateCall> calls = aggregate.getAggCallList();
    if (aggregate.getGroupCount() > 0
        || calls.isEmpty()
        || !calls.stream().allMatch(Trees::isExtreme)
        || !isTable(aggregate.getInput())
        || Volatility.isVolatile(aggregate.getInput())) {
      return null;
    }
    List<Piece> parts =
        calls.stream().map(call -> row(call, aggregate.getInput(), needed, translator)).toList();
    Piece first = parts.getFirst();
    if (parts.stream()
        .anyMatch(
            part -> sorts(part.plan()) || !part.plan().types().equals(first.plan().types()))) {
      return null;
    }
    List<PhysicalPlan> plans = parts.stream().map(Piece::plan).toList();
    PhysicalPlan all =
        new SetOperation(first.plan().columns(), SetOperation.Kind.UNION, true, plans);
    return parts.size() == 1 ? first : new Piece(all, first.positions(), parts.size());
  }

  /// False for a locking read, which must lock all its rows.
  private static boolean isTable(RelNode node) {
    return switch (node) {
      case Union union -> union.all && Each.all(union.getInputs(), Extremes::isTable);
      case Filter filter -> isTable(filter.getInput());
      case Project project -> !project.containsOver() && isTable(project.getInput());
      default -> node instanceof LogicalTableScan scan && Leaves.isStored(scan);
    };
  }

  private static Piece row(
      AggregateCall call, RelNode input, SortedSet<Integer> needed, RelTranslator translator) {
    int argument = call.getArgList().getFirst();
    Column value = new Column(argument, RelTypes.types(input).get(argument));
    FirstRows.Key key =
        new FirstRows.Key(value, call.getAggregation().getName().equalsIgnoreCase("max"), false);
    FirstRows one = new FirstRows(List.of(key), new Constant(1L, SqlType.INT8), null);
    return translator.first(input, needed, List.of(new Not(new IsNull(value))), one);
  }

  /// Whether the plan sorts, or has found that there is nothing to read.
  private static boolean sorts(PhysicalPlan plan) {
    return plan instanceof PhysicalPlan.TopN
        || plan instanceof PhysicalPlan.Values
        || plan.children().stream().anyMatch(Extremes::sorts);
  }
}
