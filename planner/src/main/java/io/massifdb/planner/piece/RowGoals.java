package io.massifdb.planner.piece;

import io.massifdb.planner.cost.CardinalityEstimator;
import io.massifdb.planner.cost.Cost;
import io.massifdb.planner.cost.PlanCosts;

/// Chooses between a plan that reads everything and one that can stop at a row goal. For one
/// statement.
///
/// Each such alternative, and each parameterised join, translates a part of the statement again.
/// They nest, so their number is limited to keep planning linear in the size of the statement.
public final class RowGoals {
  private static final int ALTERNATIVES_MAX = 64;

  /// A plan that relies on stopping early must be estimated this many times cheaper, because it
  /// loses much if the estimate is wrong.
  private static final double GAIN_MIN = 2;

  /// A plan whose start-up takes more than this share of the other's cost has little to win.
  private static final double STARTUP_SHARE_MAX = 0.25;

  /// More inputs are not merged, since each holds a page of rows.
  public static final int MERGED_INPUTS_MAX = 128;

  private final PlanCosts costs;
  private final boolean allowed;
  private int alternativesLeft = ALTERNATIVES_MAX;

  /// @param allowed false allows only plans that read everything
  public RowGoals(CardinalityEstimator estimator, boolean allowed) {
    this.allowed = allowed;
    this.costs = new PlanCosts(estimator);
  }

  public PlanCosts costs() {
    return costs;
  }

  /// Takes one alternative from the statement's allowance; false when none is left.
  public boolean mayTranslateAgain() {
    return alternativesLeft-- > 0;
  }

  /// Starts with the plan that computes all rows and then picks the first.
  public Choice choose(Piece whole, FirstRows first) {
    return new Choice(whole, first);
  }

  /// The best plan so far for the first rows of one node.
  public final class Choice {
    private final FirstRows first;
    private final double rows;
    private final double ofWhole;
    private Piece best;
    private double costMax;

    private Choice(Piece whole, FirstRows first) {
      this.first = first;
      this.rows = whole.rows();
      this.best = first.of(whole);
      Cost cost = costs.of(best.plan());
      this.ofWhole = first.limit() == null ? cost.until(share(whole)) : cost.total();
      this.costMax = ofWhole / GAIN_MIN + PlanCosts.pagePremium(whole.plan(), ofWhole);
    }

    private double share(Piece all) {
      return PlanCosts.CAUTION * first.count() / all.rows();
    }

    /// Whether another plan could win. If so, the caller may translate one.
    public boolean isOpen() {
      return allowed && first.count() < rows && costMax > PlanCosts.READ && mayTranslateAgain();
    }

    public double costMax() {
      return costMax;
    }

    /// Scales the row goal to an input of `inputRows` rows, assuming that the node's rows come
    /// evenly from them.
    public FirstRows goalFor(FirstRows order, double inputRows) {
      return order.expecting(first.count() * inputRows / rows);
    }

    /// @param ordered all rows of the node, sorted by the first `presorted` keys
    public void offer(Piece ordered, int presorted) {
      Cost cost = costs.of(first.expecting(first.count()).of(ordered, presorted).plan());
      boolean gambles =
          cost.startup() > Math.max(ofWhole * STARTUP_SHARE_MAX, 8 * PlanCosts.READ)
              && cost.total() > ofWhole * GAIN_MIN;
      // A plan that does most of the work before its first row earns no premium.
      if (!gambles && cost.startup() < ofWhole / GAIN_MIN && cost.until(share(ordered)) < costMax) {
        costMax = cost.until(share(ordered));
        best = first.of(ordered, presorted);
      }
    }

    /// @param candidates rows in any order, among which are the first ones
    public void offerCandidates(Piece candidates) {
      Piece picked = first.of(candidates);
      if (costs.total(picked.plan()) < Math.min(costMax, ofWhole / GAIN_MIN)) {
        costMax = costs.total(picked.plan());
        best = picked;
      }
    }

    public Piece best() {
      return best;
    }
  }
}
