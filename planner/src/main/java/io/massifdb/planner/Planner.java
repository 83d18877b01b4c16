package io.massifdb.planner;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.expression.tree.Expression;
import io.massifdb.planner.cost.CardinalityEstimator;
import io.massifdb.planner.dml.DmlPlanner;
import io.massifdb.planner.dml.Immutability;
import io.massifdb.planner.dml.PartitionWrites;
import io.massifdb.planner.index.IndexedLayouts;
import io.massifdb.planner.metadata.Metadata;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.rex.TableDefinitions;
import io.massifdb.planner.settings.PlannerSettings;
import io.massifdb.planner.statistics.Statistics;
import io.massifdb.planner.translate.QueryPlanner;
import io.massifdb.sqlfrontend.algebra.Clusters;
import io.massifdb.sqlfrontend.bind.Binder;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import io.massifdb.sqlfrontend.bind.result.BoundStatement;
import io.massifdb.sqlfrontend.bind.result.BoundStatement.RowExpressions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;
import org.apache.calcite.plan.RelOptCluster;

/// Makes physical plans. Pure: the same statement, catalogue, statistics, settings and answers
/// about values (`peek.Peeking`) give the same plan. Confined to one thread.
///
/// Rules rewrite the algebra (`Phases`); then one walk over the tree builds the plan
/// (`RelTranslator`): it pushes conditions and needed columns down, orders joins (`JoinOrder`),
/// chooses indexes (`AccessPaths`) and join algorithms (`JoinBuilder`). It compares a few
/// alternatives at each node and searches no further, which keeps planning near a millisecond and
/// even joins of sixty tables cheap.
public final class Planner {
  private final PlannerSettings settings;
  private final RelOptCluster cluster;
  private final Consumer<String> trace;

  public Planner(PlannerSettings settings) {
    this(settings, _ -> {});
  }

  /// @param trace receives `phase: rule` whenever a rule changes the algebra
  public Planner(PlannerSettings settings, Consumer<String> trace) {
    this.trace = trace;
    this.settings = settings;
    this.cluster = Clusters.create();
    Metadata.install(cluster, Statistics.UNKNOWN);
  }

  /// Returns a binder whose statements this planner can plan.
  public Binder binder(BindContext context) {
    return new Binder(context, cluster);
  }

  public PhysicalPlan plan(
      BoundStatement statement, CatalogSnapshot catalog, Statistics statistics) {
    if (statement instanceof BoundStatement.WithSteps steps) {
      return steps(steps, catalog, statistics);
    }
    QueryPlanner queries = new QueryPlanner(catalog, statistics, settings, cluster, trace);
    return switch (statement) {
      case BoundStatement.Select select -> queries.plan(select.query());
      case BoundStatement.Insert insert ->
          PartitionWrites.of(insert, new DmlPlanner(queries).insert(insert), queries);
      case BoundStatement.Update update ->
          PartitionWrites.of(update, new DmlPlanner(queries).update(update), queries);
      case BoundStatement.Delete delete ->
          PartitionWrites.of(delete, new DmlPlanner(queries).delete(delete), queries);
      case BoundStatement.WithSteps _ -> throw new AssertionError("planned above");
    };
  }

  private PhysicalPlan steps(
      BoundStatement.WithSteps statement, CatalogSnapshot catalog, Statistics statistics) {
    List<PhysicalPlan.Step> steps = new ArrayList<>();
    for (BoundStatement.Step step : statement.steps()) {
      BoundStatement.Once once = step.once();
      steps.add(
          new PhysicalPlan.Step(
              step.name(),
              plan(step.statement(), catalog, statistics),
              once == null ? null : new PhysicalPlan.Once(once.actionColumn(), once.keyColumns())));
    }
    return new PhysicalPlan.WithSteps(
        steps,
        plan(statement.body(), catalog, statistics),
        PhysicalPlan.Outcome.valueOf(statement.outcome().name()));
  }

  /// Translates the condition of a domain ([Binder#valueCondition]). The value is its only column.
  public Expression condition(
      RowExpressions condition, CatalogSnapshot catalog, Statistics statistics) {
    return new QueryPlanner(catalog, statistics, settings, cluster, trace)
        .definitions()
        .translate(condition, column -> column)
        .getFirst();
  }

  public TableLayout indexedLayout(TableDescriptor table, CatalogSnapshot catalog) {
    return IndexedLayouts.of(
        table,
        new QueryPlanner(catalog, Statistics.UNKNOWN, settings, cluster, trace).definitions());
  }

  /// Throws 42P17 if a new generated column or index expression converts a constant, or the times
  /// within a value, by the session's settings.
  public void requireSessionFree(
      TableDescriptor table, ColumnDescriptor column, CatalogSnapshot catalog) {
    TableDefinitions definitions =
        new QueryPlanner(catalog, Statistics.UNKNOWN, settings, cluster, trace).definitions();
    Expression value =
        definitions
            .translate(
                definitions.binder(table.databaseId()).generatedValue(table, column), it -> it)
            .getFirst();
    Immutability.requireSessionFree(value, column);
  }

  /// Returns a function that estimates the rows of any plan node.
  public static ToDoubleFunction<PhysicalPlan> estimator(Statistics statistics) {
    return new CardinalityEstimator(statistics)::rows;
  }
}
