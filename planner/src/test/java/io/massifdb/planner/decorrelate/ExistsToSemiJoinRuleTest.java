package io.massifdb.planner.decorrelate;

import static io.massifdb.planner.phase.Rewrites.assertLeaves;
import static io.massifdb.planner.phase.Rewrites.assertRewrites;

import org.apache.calcite.plan.RelOptRule;
import org.junit.jupiter.api.Test;

class ExistsToSemiJoinRuleTest {
  private final RelOptRule rule = new ExistsToSemiJoinRule();

  @Test
  void existsBecomesASemiJoin() {
    assertRewrites(
        rule,
        "SELECT id FROM regions r WHERE EXISTS (SELECT id FROM products WHERE category = r.id)",
        "Project(Filter{EXISTS Project(Filter(products))}(regions))",
        "Project(SEMI[=($3, $0)](regions, products))");
  }

  @Test
  void notExistsBecomesAnAntiJoinAboveTheQuerysOwnConditions() {
    assertRewrites(
        rule,
        "SELECT id FROM regions r WHERE NOT EXISTS (SELECT id FROM products WHERE category = r.id"
            + " AND price > 5)",
        "Project(Filter{EXISTS Project(Filter(products))}(regions))",
        "Project(ANTI[=($3, $0)](regions, Filter(products)))");
  }

  @Test
  void belowOrTheRowsWithoutAPartnerAreNeededToo() {
    assertLeaves(
        rule,
        "SELECT id FROM regions r WHERE id = 1 OR EXISTS (SELECT FROM products WHERE category ="
            + " r.id)");
  }

  @Test
  void anAggregateHasARowEvenWithoutAPartner() {
    assertLeaves(
        rule,
        "SELECT id FROM regions r WHERE EXISTS (SELECT count(*) FROM products WHERE category ="
            + " r.id)");
  }

  @Test
  void anOffsetCountsThePartnersOfEachRow() {
    assertLeaves(
        rule,
        "SELECT id FROM regions r WHERE EXISTS (SELECT FROM products WHERE category = r.id OFFSET"
            + " 1)");
  }
}
