package io.massifdb.planner.rex;

import com.google.common.collect.MapMaker;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.tree.Expression;
import io.massifdb.planner.algebra.RelTypes;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.PartitionedKey;
import io.massifdb.planner.scalar.ConstantFolder;
import io.massifdb.sqlfrontend.bind.Binder;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import io.massifdb.sqlfrontend.bind.result.BoundStatement.RowExpressions;
import io.massifdb.systemcatalog.SystemTables;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentMap;
import java.util.function.IntUnaryOperator;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;

/// Lays out tables, and translates the expressions of their definitions: generated columns, checks,
/// index expressions and partition keys. For one statement.
public final class TableDefinitions {
  /// Keyed by the identity of descriptors, which are immutable. Plans share the layouts.
  private static final ConcurrentMap<TableDescriptor, TableLayout> LAYOUTS =
      new MapMaker().weakKeys().makeMap();

  private final CatalogSnapshot catalog;
  private final RelOptCluster cluster;
  private final RexTranslator rex;
  private final Map<Long, PartitionedKey> partitionedKeys = new HashMap<>();

  public TableDefinitions(CatalogSnapshot catalog, RelOptCluster cluster, RexTranslator rex) {
    this.catalog = catalog;
    this.cluster = cluster;
    this.rex = rex;
  }

  /// @param columns maps a column of the input row to its index in the executor's row
  public List<Expression> translate(RowExpressions expressions, IntUnaryOperator columns) {
    Project project = expressions.values();
    if (RexUtil.SubQueryFinder.containsSubQuery(project)) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "subqueries are not supported in this place");
    }
    List<RexNode> values = project.getProjects().subList(0, expressions.columns().size());
    return rex.translate(values, RelTypes.types(project.getInput())).stream()
        .map(value -> ExpressionTree.mapColumns(ConstantFolder.fold(value), columns))
        .toList();
  }

  public Binder binder(long databaseId) {
    return new Binder(BindContext.of(catalog, databaseId, SystemTables.standard()), cluster);
  }

  public CatalogSnapshot catalog() {
    return catalog;
  }

  /// Cached, since each partition of a referencing table asks for it.
  public PartitionedKey partitionedKey(TableDescriptor table, IndexDescriptor index) {
    return partitionedKeys.computeIfAbsent(
        index.oid(), _ -> new PartitionedKey(catalog, table, index));
  }

  public TableLayout layout(TableDescriptor table) {
    String schema = catalog.schema(table.schemaId()).map(SchemaDescriptor::name).orElse("");
    TableLayout layout = LAYOUTS.computeIfAbsent(table, _ -> TableLayout.of(table, schema));
    return layout.schemaName().equals(schema) ? layout : TableLayout.of(table, schema);
  }
}
