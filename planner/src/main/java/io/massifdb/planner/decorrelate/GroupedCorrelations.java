package io.massifdb.planner.decorrelate;

import io.massifdb.expression.type.TypeKind;
import io.massifdb.planner.algebra.Hints;
import io.massifdb.planner.algebra.RelTypes;
import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.algebra.Volatility;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlAggFunction;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlSingleValueAggFunction;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/// Correlated sub-queries with one row each, such as `(SELECT max(b.y) FROM b WHERE b.x = a.x)`, as
/// one join with all rows that they need, grouped by the outer row:
///
/// ```
/// SELECT a.*, max(b.y) FILTER (WHERE b.x IS NOT NULL)
/// FROM (SELECT *, massif_row_number() AS r FROM a) a LEFT JOIN b ON b.x = a.x GROUP BY a.*, r
/// ```
///
/// So the rows of `b` are looked up for many outer rows in one request, or read once for all. Done
/// where an equality ties the two together; the rest is computed row by row.
final class GroupedCorrelations {
  private final LogicalCorrelate correlate;
  private final RelNode left;
  private final int width;
  private final RexBuilder builder;

  GroupedCorrelations(LogicalCorrelate correlate) {
    this.correlate = correlate;
    this.left = correlate.getLeft();
    this.width = left.getRowType().getFieldCount();
    this.builder = correlate.getCluster().getRexBuilder();
  }

  /// Returns the outer row followed by the aggregates, or null if the rewrite is not possible.
  ///
  /// @param inner the input of the aggregate
  @Nullable RelNode beside(Aggregate aggregate, Uncorrelated inner) {
    RexInputRef mark = mark(inner);
    if (mark == null || !areGroupable(left.getRowType())) {
      return null;
    }
    RelNode grouped = grouped(aggregate, join(inner), mark);
    List<RexNode> columns = new ArrayList<>(builder.identityProjects(grouped.getRowType()));
    columns.remove(width);
    return Trees.project(grouped, columns);
  }

  private static boolean areGroupable(RelDataType row) {
    return row.getFieldList().stream()
        .noneMatch(field -> RelTypes.toSqlType(field.getType()).kind() == TypeKind.JSON);
  }

  /// A column that is not NULL in rows that were found.
  private @Nullable RexInputRef mark(Uncorrelated inner) {
    for (RexNode condition : inner.conditions()) {
      if (condition.getKind() == SqlKind.EQUALS) {
        for (RexNode side : ((RexCall) condition).getOperands()) {
          if (side instanceof RexInputRef ref) {
            return ref;
          }
        }
      }
    }
    return null;
  }

  private RelNode join(Uncorrelated inner) {
    List<RexNode> columns = new ArrayList<>(builder.identityProjects(left.getRowType()));
    columns.add(builder.makeCall(Volatility.ROW_NUMBER));
    List<String> names = new ArrayList<>(left.getRowType().getFieldNames());
    names.add("outer_row");
    RelNode numbered = LogicalProject.create(left, List.of(), columns, names, Set.of());
    return inner
        .joinedTo(numbered, JoinRelType.LEFT, correlate.getCorrelationId())
        .withHints(List.of(Hints.MAY_REPEAT));
  }

  private RelNode grouped(Aggregate aggregate, RelNode joined, RexInputRef mark) {
    List<RexNode> columns = new ArrayList<>(builder.identityProjects(joined.getRowType()));
    RexNode found =
        builder.makeCall(
            SqlStdOperatorTable.IS_NOT_NULL,
            RexInputRef.of(width + 1 + mark.getIndex(), joined.getRowType()));
    List<String> names = new ArrayList<>(joined.getRowType().getFieldNames());
    List<AggregateCall> calls = new ArrayList<>();
    for (AggregateCall call : aggregate.getAggCallList()) {
      if (call.getAggregation().getKind() == SqlKind.LITERAL_AGG) {
        // A constant by which Calcite tells that there is a group.
        calls.add(call);
        continue;
      }
      RexNode filter = found;
      if (call.filterArg >= 0) {
        RexNode own = columns.get(width + 1 + call.filterArg);
        filter =
            builder.makeCall(
                SqlStdOperatorTable.AND, found, builder.makeCall(SqlStdOperatorTable.IS_TRUE, own));
      }
      columns.add(filter);
      names.add("found");
      List<Integer> arguments = call.getArgList().stream().map(it -> it + width + 1).toList();
      calls.add(
          filterable(call)
              .withArgList(arguments)
              .withFilter(columns.size() - 1)
              .withCollation(RelCollations.shift(call.getCollation(), width + 1)));
    }
    RelNode input = LogicalProject.create(joined, List.of(), columns, names, Set.of());
    return LogicalAggregate.create(
        input, List.of(Hints.LAST_KEY_DECIDES), ImmutableBitSet.range(width + 1), null, calls);
  }

  /// Calcite's SINGLE_VALUE takes no filter.
  private static AggregateCall filterable(AggregateCall call) {
    if (call.getAggregation().getKind() != SqlKind.SINGLE_VALUE) {
      return call;
    }
    SqlAggFunction single =
        new SqlSingleValueAggFunction(call.getType()) {
          @Override
          public boolean allowsFilter() {
            return true;
          }
        };
    return AggregateCall.create(
        call.getParserPosition(),
        single,
        false,
        false,
        false,
        List.of(),
        call.getArgList(),
        -1,
        null,
        RelCollations.EMPTY,
        call.getType(),
        call.getName());
  }
}
