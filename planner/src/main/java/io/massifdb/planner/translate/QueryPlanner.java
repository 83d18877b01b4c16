package io.massifdb.planner.translate;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.planner.cost.CardinalityEstimator;
import io.massifdb.planner.metadata.Metadata;
import io.massifdb.planner.phase.Phases;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.rex.DecidedConditions;
import io.massifdb.planner.rex.RexTranslator;
import io.massifdb.planner.rex.TableDefinitions;
import io.massifdb.planner.settings.PlannerSettings;
import io.massifdb.planner.settings.Technique;
import io.massifdb.planner.statistics.Statistics;
import io.massifdb.sqlfrontend.bind.result.BoundQuery;
import java.util.function.Consumer;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.RelNode;

/// Plans the queries of one statement.
public final class QueryPlanner {
  private final RelOptCluster cluster;
  private final TableDefinitions definitions;
  private final Leaves leaves;
  private final RexTranslator rex;
  private final CardinalityEstimator estimator;
  private final PlannerSettings settings;
  private final Consumer<String> trace;

  public QueryPlanner(
      CatalogSnapshot catalog,
      Statistics statistics,
      PlannerSettings settings,
      RelOptCluster cluster,
      Consumer<String> trace) {
    Metadata.install(cluster, statistics);
    this.trace = trace;

    this.cluster = cluster;
    this.estimator = new CardinalityEstimator(statistics);

    this.settings = settings;
    this.rex = new RexTranslator(cluster.getRexBuilder());
    this.definitions = new TableDefinitions(catalog, cluster, rex);
    this.leaves = new Leaves(definitions, estimator, settings);
  }

  public PhysicalPlan plan(BoundQuery query) {
    RelNode rows = new DecidedConditions(cluster.getRexBuilder(), rex).of(query.rows());
    return translator(settings.allows(Technique.DECORRELATION)).root(rows, query.names());
  }

  /// Plans without decorrelation, because subqueries of a single row gain nothing from becoming
  /// joins.
  public PhysicalPlan planForOneRow(RelNode node) {
    return translator(false).root(node, node.getRowType().getFieldNames());
  }

  private RelTranslator translator(boolean decorrelates) {
    return new RelTranslator(rex, leaves, estimator, settings, new Phases(decorrelates, trace));
  }

  public TableDefinitions definitions() {
    return definitions;
  }
}
