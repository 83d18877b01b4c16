package io.massifdb.planner.join;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.algebra.Volatility;
import io.massifdb.planner.cost.Cost;
import io.massifdb.planner.cost.JoinCosts;
import io.massifdb.planner.cost.PlanCosts;
import io.massifdb.planner.piece.FirstRows;
import io.massifdb.planner.piece.JoinInput;
import io.massifdb.planner.piece.Piece;
import io.massifdb.planner.piece.RowGoals;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.JoinKind;
import io.massifdb.planner.plan.PhysicalPlan;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Joins that run their inner side once for each outer row, with the join's conditions pushed into
/// it. The outer row's values then reach indexes and partitions wherever a constant would: through
/// ranges, OR, arrays, views, unions, groups and windows. The executor batches the reads of many
/// outer rows, and keeps their order.
final class ParameterizedJoins {
  /// One run must be this many times cheaper than reading the whole inner side. Otherwise a wrong
  /// estimate of the outer rows would repeat nearly all the work for each of them.
  private static final double NARROWING_MIN = 8;

  /// An inner side that costs at most this is no worse than an index lookup, however it is read.
  private static final double SMALL_COST = 2 * PlanCosts.READ;

  private final RowGoals goals;

  ParameterizedJoins(RowGoals goals) {
    this.goals = goals;
  }

  /// Returns the cost of reading a piece in full. A scan for rows to lock costs extra, because it
  /// conflicts with writers of all other rows.
  double wholeCost(Piece piece) {
    JoinInput input = piece.input();
    boolean conflicts =
        input != null && !PlanCosts.readsByKey(piece.plan()) && Trees.locks(input.node());
    return goals.costs().total(piece.plan()) + (conflicts ? JoinCosts.CONFLICT_COST : 0);
  }

  /// Null when the inner side must not run several times, or the values do not narrow it down.
  ///
  /// @param first what is wanted of the partners of each outer row; null = all
  /// @param rows the estimate for the join
  @Nullable Piece join(
      JoinKind kind,
      Piece outer,
      Piece inner,
      List<Expression> conjuncts,
      @Nullable FirstRows first,
      double rows) {
    JoinInput input = inner.input();
    if (input == null
        || kind.keepsRight()
        || !inner.plan().isReadOnly()
        || Volatility.isVolatile(input.node())
        || Each.any(input.conditions(), ExpressionTree::isVolatile)
        || Each.any(conjuncts, ExpressionTree::isVolatile)
        || !goals.mayTranslateAgain()) {
      return null;
    }
    int id = input.node().getCluster().createCorrel().getId();
    // The equalities come first, so that a condition which may fail sees only the rows of a key.
    List<Expression> narrowing =
        Each.map(Conditions.of(conjuncts, outer, inner).all(), it -> bound(it, outer, inner, id));
    Piece partners = input.translate(narrowing, first);
    Cost cost = goals.costs().of(partners.plan());
    double run = first != null && first.limit() == null ? cost.startup() : cost.total();
    if (searches(partners.plan()) || (run > SMALL_COST && run * NARROWING_MIN > wholeCost(inner))) {
      return null;
    }
    Piece shape = JoinBuilder.shape(kind, outer, partners);
    PhysicalPlan plan =
        new PhysicalPlan.Apply(shape.plan().columns(), outer.plan(), partners.plan(), kind, id);
    return new Piece(plan, shape.positions(), rows);
  }

  /// Whether the plan scans a whole table until a row passes. That is cheap by estimate, but reads
  /// all of it for each outer row without a partner.
  private static boolean searches(PhysicalPlan plan) {
    return plan instanceof PhysicalPlan.IndexScan scan
        ? scan.spans().isAll() && scan.filter() != null && scan.limit() != null
        : Each.any(plan.children(), ParameterizedJoins::searches);
  }

  /// The condition with the outer row's columns as values of correlation `id`.
  private static Expression bound(Expression condition, Piece outer, Piece inner, int id) {
    return ExpressionTree.transform(
        condition,
        part ->
            part instanceof Expression.Column column && !inner.has(column.index())
                ? new Expression.Correlation(id, outer.position(column.index()), column.type())
                : part);
  }
}
