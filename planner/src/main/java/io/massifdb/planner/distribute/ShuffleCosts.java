package io.massifdb.planner.distribute;

import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.planner.cost.CardinalityEstimator;
import io.massifdb.planner.cost.JoinCosts;
import io.massifdb.planner.plan.JoinKind;
import io.massifdb.planner.plan.PhysicalPlan.HashJoin;
import io.massifdb.planner.settings.PlannerSettings;
import io.massifdb.planner.settings.Technique;

/// Whether a shuffle ends sooner than the same work at the gateway. It is always more work, which
/// the machines of the cluster share; so it never pays among nodes that share one machine. The unit
/// is that of [io.massifdb.planner.cost.JoinCosts].
final class ShuffleCosts {
  /// A row is decoded beside its range, hashed, and encoded for its partition.
  private static final double ROUTE = 0.7;

  private static final double RECEIVE = 0.2;

  /// The round trips that start the flows.
  private static final double START = 20 * JoinCosts.REQUEST;

  private final CardinalityEstimator estimator;
  private final PlannerSettings settings;

  ShuffleCosts(CardinalityEstimator estimator, PlannerSettings settings) {
    this.estimator = estimator;
    this.settings = settings;
  }

  boolean areForced() {
    return settings.shuffleRowsMin() == 0;
  }

  /// False when nothing need be estimated.
  boolean mayPay() {
    return settings.allows(Technique.FLOWS) && settings.machines() > (areForced() ? 0 : 1);
  }

  boolean pays(HashJoin join) {
    if (areForced()) {
      return true;
    }
    double left = estimator.rows(join.left());
    double right = estimator.rows(join.right());
    double joined = estimator.rows(join);
    double fetched = filtersLeft(join) ? Math.min(left, joined) : left;
    double common = right * (RECEIVE + JoinCosts.BUILD) + joined * JoinCosts.OUTPUT;
    double probe = RECEIVE + JoinCosts.PROBE;
    return Math.min(left, right) >= settings.shuffleRowsMin()
        && shared(common + left * probe + (left + right) * ROUTE) < common + fetched * probe;
  }

  /// Whether the gateway would tell the left scan its keys, so that rows without a partner stay
  /// there.
  private static boolean filtersLeft(HashJoin join) {
    return !join.kind().keepsLeft()
        && join.kind() != JoinKind.ANTI
        && join.leftKeys().stream()
            .anyMatch(key ->
                key instanceof Expression.Column
                    && key.type().kind().representation() == TypeKind.Representation.LONG);
  }

  /// Of an aggregation that makes so many groups of so many rows.
  boolean pays(double rows, double groups) {
    double work = rows * (RECEIVE + JoinCosts.BUILD) + groups * JoinCosts.BUILD;
    return areForced()
        || (groups >= settings.shuffleRowsMin()
            && shared(work + rows * ROUTE) + groups * RECEIVE < work);
  }

  private double shared(double work) {
    return START + work / settings.machines();
  }
}
