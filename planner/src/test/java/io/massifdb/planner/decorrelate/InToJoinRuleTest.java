package io.massifdb.planner.decorrelate;

import static io.massifdb.planner.phase.Rewrites.assertLeaves;
import static io.massifdb.planner.phase.Rewrites.assertRewrites;

import org.apache.calcite.plan.RelOptRule;
import org.junit.jupiter.api.Test;

class InToJoinRuleTest {
  private final RelOptRule rule = new InToJoinRule();

  @Test
  void valuesThatMayRepeatAreMadeDistinct() {
    assertRewrites(
        rule,
        "SELECT id FROM regions WHERE id IN (SELECT category FROM products)",
        "Project(Filter{IN Project(products)}(regions))",
        "Project(Project(INNER[=($0, $2)](regions, Aggregate(Project(products)))))");
  }

  @Test
  void aKeyIsDistinctAlready() {
    assertRewrites(
        rule,
        "SELECT id FROM regions WHERE id IN (SELECT id FROM products)",
        "Project(Filter{IN Project(products)}(regions))",
        "Project(Project(INNER[=($0, $2)](regions, Project(products))))");
  }

  @Test
  void belowOrTheJoinKeepsRowsWithoutAPartner() {
    assertRewrites(
        rule,
        "SELECT id FROM regions WHERE id = 1 OR id IN (SELECT id FROM products)",
        "Project(Filter{IN Project(products)}(regions))",
        "Project(Project(Filter(LEFT[=($0, $2)](regions, Project(products)))))");
  }

  @Test
  void whereNullAndFalseDifferTheQueryStays() {
    assertLeaves(
        rule, "SELECT id FROM regions WHERE (id IN (SELECT coupon FROM orders)) IS NOT FALSE");
    assertLeaves(rule, "SELECT id FROM regions WHERE id NOT IN (SELECT coupon FROM orders)");
  }

  @Test
  void aCorrelatedQueryStays() {
    assertLeaves(
        rule,
        "SELECT id FROM regions r WHERE id IN (SELECT category FROM products WHERE name = r.name)");
  }
}
