package io.massifdb.planner.rule;

import static io.massifdb.planner.phase.Rewrites.assertLeaves;
import static io.massifdb.planner.phase.Rewrites.assertRewrites;

import org.apache.calcite.plan.RelOptRule;
import org.junit.jupiter.api.Test;

class VolatileAfterSortRuleTest {
  private final RelOptRule rule = new VolatileAfterSortRule();

  @Test
  void aVolatileResultIsComputedInTheOrderOfTheSort() {
    assertRewrites(
        rule,
        "SELECT name, random() FROM products ORDER BY name LIMIT 3",
        "TopN(VolatileProject(products))",
        "Limit(VolatileProject(Sort(Project(products))))");
  }

  @Test
  void aVolatileKeyIsComputedBeforeTheSort() {
    assertLeaves(rule, "SELECT name, random() FROM products ORDER BY 2 LIMIT 3");
  }

  @Test
  void aResultThatIsNotVolatileStays() {
    assertLeaves(rule, "SELECT name, price * 2 FROM products ORDER BY name LIMIT 3");
  }
}
