package io.massifdb.planner.access;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.InvertedLayout;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.inverted.TermScheme;
import io.massifdb.expression.tree.Expression;
import io.massifdb.planner.cost.CardinalityEstimator;
import io.massifdb.planner.cost.JoinCosts;
import io.massifdb.planner.index.IndexExpressions;
import io.massifdb.planner.index.TableRead;
import io.massifdb.planner.piece.FirstRows;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.Nearest;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.SpanTemplate;
import io.massifdb.planner.plan.TermCondition;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Plans the first rows of `ORDER BY column <-> operand` through an inverted index.
final class NearestPaths {
  /// The rounds of a search, and the entries that it reads beyond those of its rows.
  private static final double SEARCH_COST = 50 * JoinCosts.REQUEST;

  /// The last radius contains about this many times the needed rows.
  private static final double EXCESS = 10;

  private NearestPaths() {}

  /// Returns a plan for an unordered superset of the first rows, or null if no index finds one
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
    TermCondition.Match match =
        key.descending() || key.nullsFirst() ? null : match(read, key.value());
    Expression count = first.fromStart().limit();
    if (match == null || count == null) {
      return null;
    }
    // The search counts rows, so it must test every condition itself, possibly several times.
    if (read.locking().locks()
        || ExpressionTree.isVolatile(count)
        || Each.any(
            read.testedOn(read.table().primary(), read.conjuncts()),
            it -> !ExpressionTree.isPushable(it) || ExpressionTree.isVolatile(it))) {
      return null;
    }
    double found = EXCESS * first.count();
    double fetched =
        found * estimator.spanRows(read.table().primary(), SpanTemplate.ALL) / Math.max(1, rows);
    if (SEARCH_COST + fetched * (1 + JoinCosts.SEEK) >= costMax) {
      return null;
    }
    Expression distance = IndexExpressions.restore(key.value(), read, read.table().primary());
    Nearest nearest =
        new Nearest(ExpressionTree.mapColumns(distance, read.output()::indexOf), count);
    return TableReads.through(
        read,
        table ->
            new PhysicalPlan.InvertedScan(
                table, match, key.value(), InvertedPaths.names(read), found, nearest, null));
  }

  private static TermCondition.@Nullable Match match(TableRead read, Expression distance) {
    if (!(distance instanceof Expression.Call call) || call.arguments().size() != 2) {
      return null;
    }
    boolean columnFirst = ExpressionTree.hasColumns(call.arguments().getFirst());
    Expression indexed = InvertedPaths.withoutRelabeling(call.arguments().get(columnFirst ? 0 : 1));
    Expression operand = call.arguments().get(columnFirst ? 1 : 0);
    if (!(indexed instanceof Expression.Column column)
        || ExpressionTree.hasColumns(operand)
        || ExpressionTree.isVolatile(operand)) {
      return null;
    }
    for (IndexLayout index : InvertedPaths.usable(read)) {
      List<InvertedLayout.Part> parts = Objects.requireNonNull(index.inverted()).parts();
      for (int place = 0; place < parts.size(); place++) {
        InvertedLayout.Part part = parts.get(place);
        TermScheme.Operator operator =
            new TermScheme.Operator(
                call.function().name(), part.type(), operand.type(), columnFirst);
        if (part.ordinal() == column.index() && !part.scheme().radii(operator).isEmpty()) {
          return new TermCondition.Match(index, place, operator, operand, false);
        }
      }
    }
    return null;
  }
}
