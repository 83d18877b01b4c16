package io.massifdb.planner.metadata;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.cost.CardinalityEstimator;
import io.massifdb.planner.peek.Peeking;
import io.massifdb.planner.plan.JoinKind;
import io.massifdb.planner.rex.RexTranslator;
import io.massifdb.planner.scalar.ConstantFolder;
import io.massifdb.planner.statistics.ColumnStatistics;
import io.massifdb.planner.statistics.Statistics;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rel.core.Values;
import org.apache.calcite.rel.metadata.BuiltInMetadata;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;

/// Estimates the rows of a logical node, with the formulas of [CardinalityEstimator].
final class RowCounts implements BuiltInMetadata.RowCount.Handler {
  /// The estimate for functions, CTEs and system tables.
  private static final double UNKNOWN_ROWS = 100;

  private final Statistics statistics;
  private final ColumnSources sources;

  RowCounts(Statistics statistics) {
    this.statistics = statistics;
    this.sources = new ColumnSources(statistics);
  }

  @Override
  public Double getRowCount(RelNode vertex, RelMetadataQuery query) {
    RelNode node = vertex.stripped();
    if (Boolean.TRUE.equals(query.areColumnsUnique(node, ImmutableBitSet.of()))) {
      return 1.0;
    }
    double rows =
        switch (node) {
          case TableScan scan -> {
            TableDescriptor table = scan.getTable().unwrap(TableDescriptor.class);
            yield table == null
                ? UNKNOWN_ROWS
                : table.isPartitioned()
                    ? table.partitioning().partitions().stream()
                        .mapToDouble(it -> statistics.rowCount(it.tableId()))
                        .sum()
                    : statistics.rowCount(table.id()) + rowsOfChildren(table);
          }
          case Values values -> values.getTuples().size();
          case Filter filter ->
              query.getRowCount(filter.getInput())
                  * share(filter.getInput(), filter.getCondition(), query);
          case Sort sort when sort.fetch != null ->
              Math.min(query.getRowCount(sort.getInput()), limit(sort, sort.fetch));
          case Aggregate aggregate -> groups(aggregate, query.getRowCount(aggregate.getInput()));
          case Join join -> join(join, query);
          case Correlate correlate ->
              query.getRowCount(correlate.getLeft()) * query.getRowCount(correlate.getRight());
          case Union union -> union.getInputs().stream().mapToDouble(query::getRowCount).sum();
          default ->
              node.getInputs().isEmpty() ? UNKNOWN_ROWS : query.getRowCount(node.getInput(0));
        };
    return Math.max(1, rows);
  }

  private double rowsOfChildren(TableDescriptor table) {
    return table.spansHeirs()
        ? table.inheritance().childIds().stream().mapToDouble(statistics::rowCount).sum()
        : 0;
  }

  private static double limit(Sort sort, RexNode fetch) {
    if (Trees.hasSubQuery(fetch)) {
      return UNKNOWN_ROWS;
    }
    RexTranslator rex = new RexTranslator(sort.getCluster().getRexBuilder());
    return Peeking.count(ConstantFolder.fold(rex.translate(fetch, List.of())), UNKNOWN_ROWS);
  }

  private double groups(Aggregate aggregate, double rows) {
    double groups = aggregate.getGroupSets().size();
    for (int key : aggregate.getGroupSet()) {
      ColumnStatistics known = sources.column(aggregate.getInput(), key);
      groups *= known == null ? rows * 0.1 : known.distinct();
    }
    return Math.min(rows, groups);
  }

  private static double join(Join join, RelMetadataQuery query) {
    double left = query.getRowCount(join.getLeft());
    if (!join.getJoinType().projectsRight()) {
      return left;
    }
    return CardinalityEstimator.joinRows(
        JoinKind.valueOf(join.getJoinType().name()),
        left,
        query.getRowCount(join.getRight()),
        share(join, join.getCondition(), query));
  }

  private static double share(RelNode rows, RexNode condition, RelMetadataQuery query) {
    return Objects.requireNonNull(query.getSelectivity(rows, condition));
  }
}
