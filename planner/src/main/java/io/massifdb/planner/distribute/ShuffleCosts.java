package io.massifdb.planner.distribute;

import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.planner.cost.CardinalityEstimator;
import io.massifdb.planner.cost.JoinCosts;
import io.massifdb.planner.plan.JoinKind;
import io.massifdb.planner.plan.PhysicalPlan.HashJoin;
import io.massifdb.planner.settings.PlannerSettings;
import io.massifdb.planner.settings.Technique;

/// Decides whether a shuffle finishes sooner than the same work at the gateway. A shuffle is always
/// more work in total, shared among the machines of the cluster, so it never pays if the nodes
/// share one machine. The unit is that of [io.massifdb.planner.cost.JoinCosts].
final class ShuffleCosts {
  /// The cost of decoding a row at its range, hashing it and encoding it for its partition.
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

  /// Returns false if shuffles are ruled out without any estimate.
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

  /// Whether a join at the gateway would push its keys into the left scan, so that unmatched rows
  /// are not sent.
  private static boolean filtersLeft(HashJoin join) {
    return !join.kind().keepsLeft()
        && join.kind() != JoinKind.ANTI
        && join.leftKeys().stream()
            .anyMatch(key ->
                key instanceof Expression.Column
                    && key.type().kind().representation() == TypeKind.Representation.LONG);
  }

  /// Whether shuffling an aggregation of `rows` rows into `groups` groups costs less than running
  /// it at the gateway.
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
