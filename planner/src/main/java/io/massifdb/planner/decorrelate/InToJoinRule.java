package io.massifdb.planner.decorrelate;

import io.massifdb.expression.collect.Each;
import io.massifdb.planner.algebra.RelTypes;
import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.rule.RewriteRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.ImmutableBitSet;

/// Turns `x IN (SELECT y …)` into a join with the distinct values of y, if the query is
/// uncorrelated and only AND and OR stand between it and WHERE, so that NULL may count as false.
/// `Filter(a, p OR x IN b)` becomes `Filter(LeftJoin(a, Distinct(b), x = y), p OR y IS NOT NULL)`.
///
/// Without an enclosing OR the join is an inner one. Calcite's rule would run the query a second
/// time to count its NULLs.
public final class InToJoinRule extends RewriteRule<LogicalFilter> {
  public InToJoinRule() {
    super(LogicalFilter.class, filter -> applies(filter.getCondition()));
  }

  private static boolean applies(RexNode condition) {
    if (condition instanceof RexSubQuery query) {
      return query.isA(SqlKind.IN)
          && query.operands.size() == 1
          && query.operands.getFirst() instanceof RexInputRef column
          && RelTypes.toSqlType(column.getType()).equals(RelTypes.types(query.rel).getFirst())
          && Trees.variables(query.rel).isEmpty();
    }
    return (condition.isA(SqlKind.AND) || condition.isA(SqlKind.OR))
        && Each.any(((RexCall) condition).operands, InToJoinRule::applies);
  }

  @Override
  protected RelNode rewrite(LogicalFilter filter) {
    Joins joins = new Joins(filter.getInput());
    RexNode condition = joins.replaced(filter.getCondition(), JoinRelType.INNER);
    RelNode kept =
        condition instanceof RexLiteral
            ? joins.rows
            : filter.copy(filter.getTraitSet(), joins.rows, condition);
    return Trees.typed(kept, filter.getRowType().getFieldList());
  }

  private static final class Joins {
    private final RexBuilder builder;
    private RelNode rows;

    Joins(RelNode rows) {
      this.builder = rows.getCluster().getRexBuilder();
      this.rows = rows;
    }

    RexNode replaced(RexNode condition, JoinRelType kind) {
      if (!applies(condition)) {
        return condition;
      }
      if (condition instanceof RexSubQuery query) {
        return found(query, kind);
      }
      RexCall call = (RexCall) condition;
      List<RexNode> operands = new ArrayList<>(call.operands);
      operands.replaceAll(it -> replaced(it, call.isA(SqlKind.OR) ? JoinRelType.LEFT : kind));
      return call.clone(call.getType(), operands);
    }

    private RexNode found(RexSubQuery query, JoinRelType kind) {
      ImmutableBitSet key = ImmutableBitSet.of(0);
      RelNode values =
          Boolean.TRUE.equals(rows.getCluster().getMetadataQuery().areColumnsUnique(query.rel, key))
              ? query.rel
              : LogicalAggregate.create(query.rel, List.of(), key, null, List.of());
      int place = rows.getRowType().getFieldCount();
      RexNode value =
          new RexInputRef(place, values.getRowType().getFieldList().getFirst().getType());
      RexNode equal =
          builder.makeCall(SqlStdOperatorTable.EQUALS, query.operands.getFirst(), value);
      rows = LogicalJoin.create(rows, values, List.of(), equal, Set.of(), kind);
      return kind == JoinRelType.INNER
          ? builder.makeLiteral(true)
          : builder.makeCall(SqlStdOperatorTable.IS_NOT_NULL, builder.makeInputRef(rows, place));
    }
  }
}
