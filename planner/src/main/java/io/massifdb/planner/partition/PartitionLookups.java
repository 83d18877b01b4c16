package io.massifdb.planner.partition;

import io.massifdb.expression.Expression;
import io.massifdb.expression.collect.Each;
import io.massifdb.planner.cost.JoinCosts;
import io.massifdb.planner.plan.ColumnSpan;
import io.massifdb.planner.plan.Distribution;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.JoinKind;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.SpanTemplate;
import io.massifdb.planner.translate.Piece;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Joins that read a partitioned table once for each row of the other side, by that row's values.
/// Then a run finds both the partitions and the entries of their indexes. For one statement.
public final class PartitionLookups {
  private final IdentityHashMap<PhysicalPlan, Read> reads = new IdentityHashMap<>();

  /// How the read of a partitioned table was planned.
  ///
  /// @param conflicts what it costs beyond its rows to read them all
  /// @param narrowed plans it with further conditions, which count the columns of its output
  public record Read(
      IntSupplier correlations, double conflicts, Function<List<Expression>, Piece> narrowed) {}

  public void add(PhysicalPlan append, Read read) {
    reads.put(append, read);
  }

  /// Null when the right side is no such read, or reading it whole is cheaper.
  ///
  /// @param equalities between the two sides
  /// @param condition over the columns of the left plan and then those of the right one
  public @Nullable PhysicalPlan join(
      List<OutputColumn> columns,
      JoinKind kind,
      Piece left,
      Piece right,
      List<Expression> equalities,
      @Nullable Expression condition) {
    Read read = reads.get(right.plan());
    if (read == null || equalities.isEmpty() || kind == JoinKind.RIGHT || kind == JoinKind.FULL) {
      return null;
    }
    double whole = right.rows() + read.conflicts();
    if (left.rows() * JoinCosts.SEEK > whole) {
      return null;
    }
    int id = read.correlations().getAsInt();
    UnaryOperator<Expression> bound =
        node ->
            !(node instanceof Expression.Column column)
                ? node
                : right.has(column.index())
                    ? right.map(column)
                    : new Expression.Correlation(id, left.position(column.index()), column.type());
    Piece probe =
        read.narrowed().apply(Each.map(equalities, it -> ExpressionTree.transform(it, bound)));
    PhysicalPlan.Append append = (PhysicalPlan.Append) probe.plan();
    int visited = append.single() ? 1 : append.inputs().size();
    boolean pays =
        Each.all(append.inputs(), PartitionLookups::seeks)
            && left.rows() * (visited + probe.rows()) * JoinCosts.SEEK < whole;
    return pays
        ? new PhysicalPlan.Apply(
            columns, left.plan(), tested(append, condition, left.width(), id), kind, id, null)
        : null;
  }

  /// The rows that pass the join's condition beside the left row, which is correlation `id`.
  private static PhysicalPlan tested(
      PhysicalPlan rows, @Nullable Expression condition, int leftWidth, int id) {
    if (condition == null) {
      return rows;
    }
    UnaryOperator<Expression> bound =
        node ->
            !(node instanceof Expression.Column column)
                ? node
                : column.index() < leftWidth
                    ? new Expression.Correlation(id, column.index(), column.type())
                    : new Expression.Column(column.index() - leftWidth, column.type());
    return new PhysicalPlan.Compute(
        rows.columns(), rows, ExpressionTree.transform(condition, bound), null);
  }

  /// Whether the values of the other side lead to the entries.
  private static boolean seeks(PhysicalPlan read) {
    SpanTemplate spans =
        switch (Distribution.stages(read).getLast()) {
          case PhysicalPlan.PointGet get -> get.spans();
          case PhysicalPlan.IndexScan scan -> scan.spans();
          default -> SpanTemplate.ALL;
        };
    return spans.branches().stream()
        .flatMap(List::stream)
        .anyMatch(span ->
            span instanceof ColumnSpan.Points points
                && Each.any(
                    points.values(),
                    value -> ExpressionTree.any(value, Expression.Correlation.class::isInstance)));
  }
}
