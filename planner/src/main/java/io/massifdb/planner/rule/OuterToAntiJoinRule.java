package io.massifdb.planner.rule;

import io.massifdb.expression.type.TypeKind;
import io.massifdb.planner.algebra.RelTypes;
import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.algebra.Volatility;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;

/// `a LEFT JOIN b ON … WHERE b.x IS NULL` is an anti join if no partner has a NULL in `b.x`: the
/// column is NOT NULL, or the join compares it.
public final class OuterToAntiJoinRule extends RewriteRule<LogicalFilter> {
  public OuterToAntiJoinRule() {
    super(LogicalFilter.class, OuterToAntiJoinRule::applies);
  }

  private static boolean applies(Filter filter) {
    return Trees.input(filter) instanceof Join join
        && join.getJoinType() == JoinRelType.LEFT
        && RelOptUtil.conjunctions(filter.getCondition()).stream()
            .anyMatch(condition -> meansNoPartner(condition, join))
        && !Volatility.isVolatile(filter.getCondition())
        && !Volatility.isVolatile(join.getCondition())
        && !Volatility.isVolatile(join.getRight())
        && !Trees.locks(join.getRight());
  }

  private static boolean meansNoPartner(RexNode condition, Join join) {
    int width = join.getLeft().getRowType().getFieldCount();
    return condition.isA(SqlKind.IS_NULL)
        && ((RexCall) condition).operands.getFirst() instanceof RexInputRef column
        && column.getIndex() >= width
        // IS NULL of a record looks at its fields.
        && RelTypes.toSqlType(column.getType()).kind() != TypeKind.RECORD
        && (!RexInputRef.of(column.getIndex() - width, join.getRight().getRowType())
                .getType()
                .isNullable()
            || RelOptUtil.conjunctions(join.getCondition()).stream()
                .anyMatch(
                    it -> it.isA(SqlKind.EQUALS) && ((RexCall) it).operands.contains(column)));
  }

  @Override
  protected RelNode rewrite(LogicalFilter filter) {
    Join join = (Join) Trees.input(filter);
    RelNode lonely =
        LogicalJoin.create(
            join.getLeft(),
            join.getRight(),
            List.of(),
            join.getCondition(),
            Set.of(),
            JoinRelType.ANTI);
    RexBuilder builder = join.getCluster().getRexBuilder();
    List<RexNode> padded = Trees.columns(lonely);
    for (RelDataTypeField field : join.getRight().getRowType().getFieldList()) {
      padded.add(builder.makeNullLiteral(field.getType()));
    }
    List<RexNode> rest = new ArrayList<>(RelOptUtil.conjunctions(filter.getCondition()));
    rest.removeIf(condition -> meansNoPartner(condition, join));
    RelNode rows =
        LogicalProject.create(
            lonely, List.of(), padded, filter.getRowType().getFieldNames(), Set.of());
    return Trees.filter(rows, rest, Set.of());
  }
}
