package io.massifdb.planner.decorrelate;

import static io.massifdb.planner.phase.Rewrites.assertLeaves;
import static io.massifdb.planner.phase.Rewrites.assertRewrites;

import org.apache.calcite.plan.RelOptRule;
import org.junit.jupiter.api.Test;

class SimplifyExistsRuleTest {
  private final RelOptRule rule = new SimplifyExistsRule();

  @Test
  void anUncorrelatedQueryStopsAtTheFirstRow() {
    assertRewrites(
        rule,
        "SELECT id FROM regions WHERE EXISTS (SELECT id FROM products)",
        "Project(Filter{EXISTS Project(products)}(regions))",
        "Project(Filter{EXISTS Limit(Project(products))}(regions))");
  }

  @Test
  void aCorrelatedQueryLosesItsLimitWhichWouldPreventAJoin() {
    assertRewrites(
        rule,
        "SELECT id FROM regions r WHERE EXISTS (SELECT random() FROM products WHERE category = r.id"
            + " LIMIT 1)",
        "Project(Filter{EXISTS Limit(VolatileProject(Filter(products)))}(regions))",
        "Project(Filter{EXISTS Project(Filter(products))}(regions))");
  }

  @Test
  void aLimitOfZeroOrAnOffsetDecidesWhetherThereIsARow() {
    assertLeaves(
        rule,
        "SELECT id FROM regions r WHERE EXISTS (SELECT id FROM products WHERE category = r.id LIMIT"
            + " 0)");
    assertLeaves(
        rule,
        "SELECT id FROM regions r WHERE EXISTS (SELECT id FROM products WHERE category = r.id"
            + " OFFSET 1)");
  }
}
