package io.massifdb.planner.metadata;

import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.algebra.RelTypes;
import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.cost.Selectivity;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.rex.RexTranslator;
import io.massifdb.planner.scalar.ConstantFolder;
import io.massifdb.planner.statistics.Statistics;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.metadata.BuiltInMetadata;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/// Estimates the share of a logical node's rows that pass a condition, by [Selectivity].
final class Selectivities implements BuiltInMetadata.Selectivity.Handler {
  private final ColumnSources sources;

  Selectivities(Statistics statistics) {
    this.sources = new ColumnSources(statistics);
  }

  @Override
  public Double getSelectivity(RelNode node, RelMetadataQuery query, @Nullable RexNode condition) {
    RexTranslator rex = new RexTranslator(node.getCluster().getRexBuilder());
    List<SqlType> types = RelTypes.types(node);
    List<Expression> conjuncts = new ArrayList<>();
    for (RexNode conjunct : RelOptUtil.conjunctions(condition)) {
      if (!Trees.hasSubQuery(conjunct)) {
        conjuncts.add(ConstantFolder.fold(rex.translate(conjunct, types)));
      }
    }
    return new Selectivity(column -> sources.column(node, column))
        .of(ExpressionTree.and(conjuncts));
  }
}
