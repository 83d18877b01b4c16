package io.massifdb.planner;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.expression.Expression;
import io.massifdb.planner.access.IndexExpressions;
import io.massifdb.planner.cost.CardinalityEstimator;
import io.massifdb.planner.metadata.Metadata;
import io.massifdb.planner.phase.Phases;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.translate.Leaves;
import io.massifdb.planner.translate.RelTranslator;
import io.massifdb.planner.translate.RexTranslator;
import io.massifdb.sqlfrontend.validate.RelConversion;
import io.massifdb.sqlfrontend.validate.ValidatedQuery;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.RelNode;

/// Plans the queries of one statement.
public final class QueryPlanner {
  private final CatalogSnapshot catalog;
  private final RelOptCluster cluster;
  private final Leaves leaves;
  private final RexTranslator rex;
  private final CardinalityEstimator estimator;
  private final PlannerSettings settings;
  private final Consumer<String> trace;

  QueryPlanner(
      CatalogSnapshot catalog,
      Statistics statistics,
      PlannerSettings settings,
      RelOptCluster cluster,
      Consumer<String> trace) {
    Metadata.install(cluster, statistics);
    this.trace = trace;
    this.catalog = catalog;
    this.cluster = cluster;
    this.estimator = new CardinalityEstimator(statistics);
    this.leaves = new Leaves(catalog, estimator, settings, this::indexExpressions);
    this.settings = settings;
    this.rex = new RexTranslator(cluster.getRexBuilder());
  }

  public PhysicalPlan plan(ValidatedQuery query) {
    RelNode node = toRel(query);
    List<String> names = query.columns().stream().map(ValidatedQuery.Column::name).toList();
    return plan(node, names);
  }

  PhysicalPlan plan(RelNode node, List<String> names) {
    return translator(settings.allows(Technique.DECORRELATION)).root(node, names);
  }

  /// Sub-queries of a single row gain nothing from becoming joins.
  public PhysicalPlan planForOneRow(RelNode node) {
    return translator(false).root(node, node.getRowType().getFieldNames());
  }

  private RelTranslator translator(boolean decorrelates) {
    return new RelTranslator(rex, leaves, estimator, settings, new Phases(decorrelates, trace));
  }

  /// The query's algebra; its columns are those of the result, in order.
  public RelNode toRel(ValidatedQuery query) {
    return RelConversion.rows(query, cluster);
  }

  private Map<Integer, Expression> indexExpressions(TableDescriptor table) {
    return IndexExpressions.of(table, this);
  }

  public CatalogSnapshot catalog() {
    return catalog;
  }

  public RexTranslator rex() {
    return rex;
  }

  public TableLayout layout(TableDescriptor table) {
    return leaves.layout(table);
  }
}
