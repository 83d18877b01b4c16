package io.massifdb.planner.access;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.catalog.layout.VectorLayout;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.nearest.Nearness;
import io.massifdb.expression.nearest.VectorClasses;
import io.massifdb.expression.tree.Expression;
import io.massifdb.planner.cost.CardinalityEstimator;
import io.massifdb.planner.cost.PlanCosts;
import io.massifdb.planner.index.IndexExpressions;
import io.massifdb.planner.index.TableRead;
import io.massifdb.planner.piece.Computes;
import io.massifdb.planner.piece.FirstRows;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.IndexScan;
import io.massifdb.planner.plan.SortKey;
import io.massifdb.planner.plan.SpanTemplate;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Plans the first rows of `ORDER BY column <=> operand` through a vector index.
public final class VectorPaths {
  private VectorPaths() {}

  /// Returns a plan that gives all rows nearly in order, or null if no index serves the first key
  /// below `costMax`.
  ///
  /// @param read its output includes the columns of the order
  /// @param rows the number of rows that pass its conditions
  static @Nullable PhysicalPlan plan(
      TableRead read,
      FirstRows first,
      double rows,
      double costMax,
      CardinalityEstimator estimator) {
    FirstRows.Key key = first.keys().getFirst();
    if (!first.approximate()
        || !first.isRepeatable()
        || key.descending()
        || key.nullsFirst()
        || read.locking().locks()
        || !(key.value() instanceof Expression.Call call && isDistance(call))) {
      return null;
    }
    double passed =
        first.count()
            * estimator.spanRows(read.table().primary(), SpanTemplate.ALL)
            / Math.max(1, rows);
    // Without conditions the scan itself decides, since it knows the true size of the table.
    if (!read.conjuncts().isEmpty() && passed * PlanCosts.VECTOR_FETCH >= costMax) {
      return null;
    }
    int place = columnPlace(call);
    Expression indexed = InvertedPaths.withoutRelabeling(call.arguments().get(place));
    for (IndexLayout index : read.table().secondaries()) {
      VectorLayout vectors = index.vectors();
      if (vectors != null
          && index.state().isPublic()
          && indexed instanceof Expression.Column column
          && column.index() == vectors.ordinal()
          && vectors.type().kind() == call.arguments().get(1 - place).type().kind()
          && vectors.nearness().operator().equals(call.function().name())
          && AccessPaths.applies(read, index)
          && testsPredicateFirst(read, index)) {
        return TableReads.through(read, table -> scan(read, table, index, call));
      }
    }
    return null;
  }

  /// The scan computes the distance before the conditions that ranges cannot test. Outside of the
  /// predicate, the indexed expression may fail.
  private static boolean testsPredicateFirst(TableRead read, IndexLayout index) {
    return index.condition() < 0
        || !read.generated().containsKey(requireNonNull(index.vectors()).ordinal())
        || Each.all(
            read.conjuncts(),
            it ->
                ExpressionTree.isPushable(it)
                    || Collections.disjoint(
                        ExpressionTree.columns(it),
                        ExpressionTree.columns(
                            requireNonNull(read.generated().get(index.condition())))));
  }

  private static PhysicalPlan scan(
      TableRead read, IndexScan table, IndexLayout index, Expression.Call call) {
    IndexLayout primary = read.table().primary();
    Expression distance = IndexExpressions.restore(call, read, primary);
    int place = columnPlace(call);
    List<Expression> measures =
        Each.map(
            List.of(distance, distance.children().get(place)),
            it -> ExpressionTree.mapColumns(it, read.output()::indexOf));
    return new PhysicalPlan.VectorScan(
        table, index, call.arguments().get(1 - place), measures, exact(read, distance));
  }

  /// Sorts only keys and distances, which the ranges compute.
  private static PhysicalPlan exact(TableRead read, Expression distance) {
    TableLayout table = read.table();
    List<Integer> keys = table.primary().keyOrdinals();
    List<Expression> pushed =
        Each.filter(read.testedOn(table.primary(), read.conjuncts()), ExpressionTree::isPushable);
    TableRead inputs =
        new TableRead(table, keys, pushed, read.locking(), read.generated())
            .with(ExpressionTree.withColumns(ExpressionTree.columns(distance), pushed));
    List<OutputColumn> columns = TableReads.outputs(table, keys);
    columns.add(new OutputColumn("distance", distance.type()));
    List<Expression> projections = TableReads.columns(table, keys, keys);
    projections.add(ExpressionTree.mapColumns(distance, inputs.output()::indexOf));
    return new PhysicalPlan.Sort(
        Computes.create(
            columns, TableReads.scan(inputs, table.primary(), SpanTemplate.ALL), projections),
        List.of(new SortKey(keys.size(), false, false)));
  }

  /// Whether the call is a built-in distance between a value of the row and one that is not.
  private static boolean isDistance(Expression.Call call) {
    return call.arguments().size() == 2
        && !call.function().isGatewayOnly()
        && Each.any(List.of(Nearness.values()), it -> it.operator().equals(call.function().name()))
        && !ExpressionTree.hasColumns(call.arguments().get(1 - columnPlace(call)));
  }

  private static int columnPlace(Expression.Call distance) {
    return ExpressionTree.hasColumns(distance.arguments().getFirst()) ? 0 : 1;
  }

  /// Whether the key is a distance from a column that declares its dimensions. That fails for all
  /// rows or for none, so it tells nothing about a row that a policy hides.
  public static boolean failsAlike(Expression key) {
    return key instanceof Expression.Call call
        && isDistance(call)
        && !ExpressionTree.isVolatile(call)
        && hasDimensions(call.arguments().get(columnPlace(call)));
  }

  private static boolean hasDimensions(Expression value) {
    return InvertedPaths.withoutRelabeling(value) instanceof Expression.Column column
        && VectorClasses.hasDimensions(column.type());
  }
}
