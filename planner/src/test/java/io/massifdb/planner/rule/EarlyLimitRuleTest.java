package io.massifdb.planner.rule;

import static io.massifdb.planner.phase.Rewrites.assertLeaves;
import static io.massifdb.planner.phase.Rewrites.assertRewrites;

import org.apache.calcite.plan.RelOptRule;
import org.junit.jupiter.api.Test;

class EarlyLimitRuleTest {
  private final RelOptRule rule = new EarlyLimitRule();

  @Test
  void thePageIsPickedBeforeItsSubqueriesRun() {
    assertRewrites(
        rule,
        "SELECT name, (SELECT max(id) FROM products WHERE category = r.id) FROM regions r ORDER BY"
            + " name LIMIT 3",
        "TopN(Project{SCALAR_QUERY Aggregate(Project(Filter(products)))}(regions))",
        "Sort(Project{SCALAR_QUERY Aggregate(Project(Filter(products)))}(TopN(regions)))");
  }

  @Test
  void aSubqueryThatIsTheSortKeyRunsForAllRows() {
    assertLeaves(
        rule,
        "SELECT (SELECT max(id) FROM products WHERE category = r.id) FROM regions r ORDER BY 1"
            + " LIMIT 3");
  }

  @Test
  void anUncorrelatedSubqueryRunsOnlyOnceAnyway() {
    assertLeaves(
        rule, "SELECT name, (SELECT max(id) FROM products) FROM regions ORDER BY name LIMIT 3");
  }

  @Test
  void skippedRowsMustMakeTheirVolatileCalls() {
    assertLeaves(
        rule,
        "SELECT name, random(), (SELECT max(id) FROM products WHERE category = r.id) FROM regions r"
            + " ORDER BY name LIMIT 3 OFFSET 1");
  }
}
