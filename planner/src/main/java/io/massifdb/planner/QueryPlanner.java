package io.massifdb.planner;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.tree.Expression;
import io.massifdb.planner.access.IndexExpressions;
import io.massifdb.planner.cost.CardinalityEstimator;
import io.massifdb.planner.metadata.Metadata;
import io.massifdb.planner.peek.DecidedConditions;
import io.massifdb.planner.phase.Phases;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.PartitionedKey;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.translate.ConstantFolder;
import io.massifdb.planner.translate.Leaves;
import io.massifdb.planner.translate.RelTranslator;
import io.massifdb.planner.translate.RexTranslator;
import io.massifdb.sqlfrontend.bind.Binder;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import io.massifdb.sqlfrontend.bind.result.BoundQuery;
import io.massifdb.sqlfrontend.bind.result.BoundStatement.RowExpressions;
import io.massifdb.systemcatalog.SystemTables;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;

/// Plans the queries of one statement.
public final class QueryPlanner {
  private final CatalogSnapshot catalog;
  private final RelOptCluster cluster;
  private final Leaves leaves;
  private final RexTranslator rex;
  private final CardinalityEstimator estimator;
  private final PlannerSettings settings;
  private final Consumer<String> trace;
  private final Map<Long, PartitionedKey> partitionedKeys = new HashMap<>();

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
    this.leaves = new Leaves(catalog, estimator, settings, this::indexExpressions, this);
    this.settings = settings;
    this.rex = new RexTranslator(cluster.getRexBuilder());
  }

  public PhysicalPlan plan(BoundQuery query) {
    RelNode rows = new DecidedConditions(cluster.getRexBuilder(), rex).of(query.rows());
    return translator(settings.allows(Technique.DECORRELATION)).root(rows, query.names());
  }

  /// Sub-queries of a single row gain nothing from becoming joins.
  public PhysicalPlan planForOneRow(RelNode node) {
    return translator(false).root(node, node.getRowType().getFieldNames());
  }

  private RelTranslator translator(boolean decorrelates) {
    return new RelTranslator(rex, leaves, estimator, settings, new Phases(decorrelates, trace));
  }

  /// @param columns from a column of the input row to its place in the executor's row
  public List<Expression> translate(RowExpressions expressions, IntUnaryOperator columns) {
    Project project = expressions.values();
    if (RexUtil.SubQueryFinder.containsSubQuery(project)) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "subqueries are not supported in this place");
    }
    List<RexNode> values = project.getProjects().subList(0, expressions.columns().size());
    return rex.translate(values, RelTranslator.types(project.getInput())).stream()
        .map(value -> ExpressionTree.mapColumns(ConstantFolder.fold(value), columns))
        .toList();
  }

  /// For the expressions of a table of this database.
  public Binder binder(long databaseId) {
    return new Binder(BindContext.of(catalog, databaseId, SystemTables.standard()), cluster);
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

  /// Shared, since each partition of a referring table asks for it.
  public PartitionedKey partitionedKey(TableDescriptor table, IndexDescriptor index) {
    return partitionedKeys.computeIfAbsent(
        index.oid(), _ -> new PartitionedKey(catalog, table, index));
  }

  public TableLayout layout(TableDescriptor table) {
    return leaves.layout(table);
  }
}
