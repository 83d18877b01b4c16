package io.massifdb.planner.scripts;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.tree.Expression;
import io.massifdb.planner.Planner;
import io.massifdb.planner.explain.Explanation;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.settings.PlannerSettings;
import io.massifdb.planner.statistics.Statistics;
import io.massifdb.sqlfrontend.bind.result.BoundStatement;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.testkit.script.Directive;
import io.massifdb.testkit.script.Script;
import java.nio.file.Path;
import java.util.List;
import org.apache.calcite.rel.RelNode;

/// The tables and statistics of `plans/schemas/shop.txt`, for the tests of single classes.
public final class Shop {
  private static final ScriptCatalog CATALOG = new ScriptCatalog();
  private static final ScriptStatistics STATISTICS = new ScriptStatistics();

  static {
    for (Directive it :
        Script.read(Path.of("src/test/resources/plans/schemas/shop.txt")).directives()) {
      if (it.command().equals("ddl")) {
        CATALOG.define(it.input());
      } else {
        STATISTICS.replace(CATALOG.table(it.words().getFirst()), it);
      }
    }
  }

  private Shop() {}

  /// Returns the query as the binder leaves it.
  public static RelNode algebra(String query) {
    return ((BoundStatement.Select) bind(planner(), query)).query().rows();
  }

  public static PhysicalPlan plan(String sql) {
    Planner planner = planner();
    return planner.plan(bind(planner, sql), CATALOG.snapshot(), STATISTICS);
  }

  /// Returns the lines of EXPLAIN without estimates, indentation and arrows.
  public static List<String> explain(String sql) {
    return Explanation.of(plan(sql), Planner.estimator(STATISTICS), _ -> null, false)
        .text()
        .stream()
        .map(line -> line.replace("->", "").strip())
        .toList();
  }

  /// Translates a condition over a row of `orders`, and folds its constants.
  public static Expression condition(String sql) {
    Planner planner = planner();
    var parsed = SqlParser.parseExpression(sql).node();
    return planner.condition(
        planner.binder(CATALOG.context()).expression(parsed, Clause.CHECK, orders(), null),
        CATALOG.snapshot(),
        STATISTICS);
  }

  public static TableDescriptor orders() {
    return CATALOG.table("orders");
  }

  public static Statistics statistics() {
    return STATISTICS;
  }

  private static Planner planner() {
    return new Planner(PlannerSettings.DEFAULT);
  }

  private static BoundStatement bind(Planner planner, String sql) {
    return planner.binder(CATALOG.context()).bind(SqlParser.parseOne(sql).statement()).statement();
  }
}
