package io.massifdb.planner.decorrelate;

import static io.massifdb.planner.phase.Rewrites.assertLeaves;
import static io.massifdb.planner.phase.Rewrites.assertRewrites;

import org.apache.calcite.plan.RelOptRule;
import org.junit.jupiter.api.Test;

class DecorrelateRuleTest {
  private final RelOptRule rule = new DecorrelateRule(_ -> 0);

  @Test
  void aLateralFilterBecomesTheConditionOfAJoin() {
    assertRewrites(
        rule,
        "SELECT r.id FROM regions r, LATERAL (SELECT id FROM products WHERE category = r.id) p",
        "Project(Correlate(regions, Project(Filter(products))))",
        "Project(Project(INNER[=($3, $0)](regions, Project(products))))");
  }

  @Test
  void aVolatileQueryRunsForEachOuterRow() {
    assertLeaves(
        rule,
        "SELECT r.id FROM regions r, LATERAL (SELECT id FROM products WHERE category = r.id AND"
            + " random() < 0.5) p");
  }

  @Test
  void aLockingQueryLocksOnlyThePartnersOfOuterRows() {
    assertLeaves(
        rule,
        "SELECT r.id FROM regions r, LATERAL (SELECT id FROM products WHERE category = r.id FOR"
            + " UPDATE) p");
  }
}
