package io.massifdb.planner.rule;

import static io.massifdb.planner.phase.Rewrites.assertLeaves;
import static io.massifdb.planner.phase.Rewrites.assertRewrites;

import org.apache.calcite.plan.RelOptRule;
import org.junit.jupiter.api.Test;

class OuterToAntiJoinRuleTest {
  private final RelOptRule rule = new OuterToAntiJoinRule();

  @Test
  void aNullInAColumnWithoutNullsMeansNoPartner() {
    assertRewrites(
        rule,
        "SELECT r.id FROM regions r LEFT JOIN products p ON p.category = r.id WHERE p.name IS NULL",
        "Project(Filter(LEFT[=($3, $0)](regions, products)))",
        "Project(Project(ANTI[=($3, $0)](regions, products)))");
  }

  @Test
  void soDoesANullInAColumnThatTheJoinCompares() {
    assertRewrites(
        rule,
        "SELECT r.id FROM regions r LEFT JOIN orders o ON o.coupon = r.id WHERE o.coupon IS NULL",
        "Project(Filter(LEFT[=($7, $0)](regions, orders)))",
        "Project(Project(ANTI[=($7, $0)](regions, orders)))");
  }

  @Test
  void aPartnerMayHaveANullInAnotherColumn() {
    assertLeaves(
        rule,
        "SELECT r.id FROM regions r LEFT JOIN products p ON p.category = r.id WHERE p.price IS"
            + " NULL");
  }

  @Test
  void aVolatileConditionMustSeeEveryPair() {
    assertLeaves(
        rule,
        "SELECT r.id FROM regions r LEFT JOIN products p ON p.category = r.id AND random() < 0.5"
            + " WHERE p.name IS NULL");
  }
}
