package io.massifdb.planner.decorrelate;

import static io.massifdb.planner.phase.Rewrites.assertLeaves;
import static io.massifdb.planner.phase.Rewrites.assertRewrites;

import org.apache.calcite.plan.RelOptRule;
import org.junit.jupiter.api.Test;

class NotInToAntiJoinRuleTest {
  private final RelOptRule rule = new NotInToAntiJoinRule();

  @Test
  void columnsWithoutNullsMakeAnAntiJoin() {
    assertRewrites(
        rule,
        "SELECT id FROM regions WHERE id NOT IN (SELECT category FROM products)",
        "Project(Filter{IN Project(products)}(regions))",
        "Project(ANTI[=($0, $2)](regions, Project(products)))");
  }

  @Test
  void otherConditionsStayAboveTheJoin() {
    assertRewrites(
        rule,
        "SELECT id FROM regions WHERE id > 1 AND id NOT IN (SELECT category FROM products)",
        "Project(Filter{IN Project(products)}(regions))",
        "Project(Filter(ANTI[=($0, $2)](regions, Project(products))))");
  }

  @Test
  void aNullOnEitherSideWouldMakeTheAnswerUnknown() {
    assertLeaves(rule, "SELECT id FROM regions WHERE id NOT IN (SELECT coupon FROM orders)");
    assertLeaves(rule, "SELECT id FROM orders WHERE coupon NOT IN (SELECT id FROM regions)");
  }

  @Test
  void belowOrTheRowsWithAPartnerAreNeededToo() {
    assertLeaves(
        rule, "SELECT id FROM regions WHERE id = 1 OR id NOT IN (SELECT category FROM products)");
  }

  @Test
  void aCorrelatedQueryStays() {
    assertLeaves(
        rule,
        "SELECT id FROM regions r WHERE id NOT IN (SELECT category FROM products WHERE name ="
            + " r.name)");
  }
}
