package io.massifdb.planner.decorrelate;

import io.massifdb.expression.collect.Each;
import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.cost.JoinCosts;
import io.massifdb.planner.cost.PlanCosts;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/// One correlation as a join. Only these forms are rewritten (ADR 0039):
///
/// - What [Lifting] can take the correlated conditions out of is joined on them.
/// - An aggregate without keys has one row for every outer row. It is grouped and then joined
///   ([KeyedGroups]), or joined and then grouped ([GroupedCorrelations]).
/// - ORDER BY with LIMIT is ranked and then joined ([KeyedRanks]).
///
/// A limit, and MIN or MAX, let a run for one outer row stop after a few index entries, where the
/// join reads all partners. These forms become joins only if that is cheaper. The others always do:
/// the planner can still run such a join for each outer row.
final class Decorrelation {
  private static final Set<String> SMALL = Set.of("count", "sum", "avg", "min", "max");

  /// Up to this many runs through an index take only a few batched requests, however skewed the
  /// values. It is above the row count assumed for a table without statistics.
  private static final double FEW_OUTER_ROWS = 2000;

  /// A run that costs at most this reads only a few index entries.
  private static final double SHORT_RUN = 8 * PlanCosts.READ;

  /// The cost of sorting and numbering one row.
  private static final double RANKING = 10;

  private final LogicalCorrelate correlate;
  private final RelNode left;
  private final CorrelationId outer;
  private final RexBuilder builder;
  private final Lifting lifting;
  private final ToDoubleFunction<RelNode> costs;

  Decorrelation(LogicalCorrelate correlate, ToDoubleFunction<RelNode> costs) {
    this.costs = costs;
    this.correlate = correlate;
    this.left = correlate.getLeft();
    this.outer = correlate.getCorrelationId();
    this.builder = correlate.getCluster().getRexBuilder();
    this.lifting =
        new Lifting(outer, builder, (sort, inner) -> !needsOrder(sort) && isWorthRanking(inner));
  }

  /// Returns null if the subquery has no supported form.
  @Nullable RelNode joined() {
    RelNode right = Trees.detached(correlate.getRight());
    Uncorrelated rows = lifting.of(right);
    if (rows != null) {
      return Trees.typed(
          rows.joinedTo(left, correlate.getJoinType(), outer),
          correlate.getRowType().getFieldList());
    }
    RelNode pairs = correlate.getJoinType().projectsRight() ? withOneRow(right) : null;
    return pairs == null ? null : Trees.typed(pairs, correlate.getRowType().getFieldList());
  }

  /// Each outer row with the one row of an aggregate without keys, or of projections of that.
  private @Nullable RelNode withOneRow(RelNode right) {
    if (right instanceof Aggregate total
        && total.getGroupSet().isEmpty()
        && Aggregate.isSimple(total)
        && !total.getAggCallList().isEmpty()) {
      return withTotal(total);
    }
    if (!(right instanceof LogicalProject project) || project.containsOver()) {
      return null;
    }
    RelNode pairs = withOneRow(project.getInput());
    if (pairs == null) {
      return null;
    }
    List<RexNode> columns = new ArrayList<>(builder.identityProjects(left.getRowType()));
    project.getProjects().forEach(it -> columns.add(Uncorrelated.behind(left, it, outer)));
    return Trees.project(pairs, columns);
  }

  private @Nullable RelNode withTotal(Aggregate total) {
    Uncorrelated input = lifting.of(total.getInput());
    if (input == null
        || (Each.all(total.getAggCallList(), Trees::isExtreme) && hasFewShortRuns(runCost()))) {
      return null;
    }
    RelNode pairs =
        hasFewOuterRows(input) ? new GroupedCorrelations(correlate).beside(total, input) : null;
    if (pairs == null) {
      Uncorrelated groups =
          total.getAggCallList().stream().allMatch(Decorrelation::isSmall)
              ? KeyedGroups.of(total, input)
              : null;
      pairs =
          groups == null
              ? new GroupedCorrelations(correlate).beside(total, input)
              : withCounts(groups.joinedTo(left, JoinRelType.LEFT, outer), total);
    }
    List<RelDataTypeField> fields = new ArrayList<>(left.getRowType().getFieldList());
    fields.addAll(total.getRowType().getFieldList());
    return pairs == null ? null : Trees.typed(pairs, fields);
  }

  /// Whether looking up the rows for each outer row costs less than grouping them all.
  private boolean hasFewOuterRows(Uncorrelated inner) {
    RelMetadataQuery metadata = correlate.getCluster().getMetadataQuery();
    return metadata.getRowCount(left) * JoinCosts.SEEK < metadata.getRowCount(inner.node());
  }

  /// Whether something in the sub-query, as `ARRAY(…)`, may rely on the order of the sort's rows.
  private boolean needsOrder(Sort sort) {
    return Trees.count(sort.fetch) != 1
        && Trees.anyNode(
            Trees.detached(correlate.getRight()),
            node ->
                switch (node) {
                  case Aggregate groups ->
                      !groups.getAggCallList().stream().allMatch(Decorrelation::isSmall);
                  case Sort above -> Trees.anyNode(above.getInput(), Sort.class::isInstance);
                  default -> false;
                });
  }

  private boolean isWorthRanking(RelNode inner) {
    double run = runCost();
    double ranking =
        costs.applyAsDouble(inner)
            + correlate.getCluster().getMetadataQuery().getRowCount(inner) * RANKING;
    return !hasFewShortRuns(run) && ranking < outerRows() * run;
  }

  private boolean hasFewShortRuns(double run) {
    return outerRows() <= FEW_OUTER_ROWS && run <= SHORT_RUN;
  }

  private double outerRows() {
    return correlate.getCluster().getMetadataQuery().getRowCount(left);
  }

  private double runCost() {
    return costs.applyAsDouble(Trees.detached(correlate.getRight()));
  }

  /// Whether the aggregate is cheap to compute for groups that no outer row needs. Except for
  /// `count`, these are NULL over no rows.
  private static boolean isSmall(AggregateCall call) {
    return SMALL.contains(call.getAggregation().getName().toLowerCase(Locale.ROOT));
  }

  /// Makes counts 0 where an outer row has found no group.
  private RelNode withCounts(RelNode pairs, Aggregate total) {
    List<RexNode> columns = new ArrayList<>(builder.identityProjects(left.getRowType()));
    for (AggregateCall call : total.getAggCallList()) {
      RexNode value = builder.makeInputRef(pairs, columns.size());
      columns.add(
          call.getAggregation().getName().equalsIgnoreCase("count")
              ? builder.makeCall(
                  call.getType(),
                  SqlStdOperatorTable.COALESCE,
                  List.of(value, builder.makeBigintLiteral(BigDecimal.ZERO)))
              : value);
    }
    return Trees.project(pairs, columns);
  }
}
