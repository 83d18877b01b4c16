package io.massifdb.planner.decorrelate;

import io.massifdb.planner.translate.RelTranslator;
import io.massifdb.planner.translate.RelTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.ImmutableBitSet;

/// `x IN (SELECT y …)` becomes a join with the different values of y where the query reads no outer
/// row and nothing but AND and OR stands between it and WHERE, so that NULL may count as false:
///
/// ```
/// Filter(a, p OR x IN b)  ->  Filter(LeftJoin(a, Distinct(b), x = y), p OR y IS NOT NULL)
/// ```
///
/// Without an OR around it, the join is an inner one. Calcite would run the query a second time to
/// count its NULLs.
public final class MembershipJoins {
  private final RexBuilder builder;
  private RelNode rows;

  private MembershipJoins(RelNode rows) {
    this.builder = rows.getCluster().getRexBuilder();
    this.rows = rows;
  }

  /// @param node without any correlation
  public static RelNode rewrite(RelNode node) {
    List<RelNode> inputs = new ArrayList<>();
    node.getInputs().forEach(input -> inputs.add(rewrite(input)));
    if (node instanceof LogicalFilter filter) {
      return new MembershipJoins(inputs.getFirst()).filtered(filter);
    }
    return inputs.equals(node.getInputs()) ? node : node.copy(node.getTraitSet(), inputs);
  }

  private RelNode filtered(LogicalFilter filter) {
    RexNode condition = joined(filter.getCondition(), JoinRelType.INNER);
    RelNode wide = filter.copy(filter.getTraitSet(), rows, condition);
    RelDataType type = filter.getRowType();
    return wide.getRowType().getFieldCount() == type.getFieldCount()
        ? wide
        : new LogicalProject(
            filter.getCluster(),
            filter.getTraitSet(),
            List.of(),
            wide,
            builder.identityProjects(type),
            type,
            Set.of());
  }

  private RexNode joined(RexNode condition, JoinRelType kind) {
    if (condition instanceof RexSubQuery query) {
      boolean plain =
          query.getKind() == SqlKind.IN
              && query.operands.size() == 1
              && query.operands.getFirst() instanceof RexInputRef column
              && RelTypes.toSqlType(column.getType())
                  .equals(RelTranslator.types(query.rel).getFirst());
      return plain ? found(query, kind) : query;
    }
    if (condition instanceof RexCall call && (call.isA(SqlKind.AND) || call.isA(SqlKind.OR))) {
      List<RexNode> operands = new ArrayList<>();
      call.operands.forEach(
          operand -> operands.add(joined(operand, call.isA(SqlKind.OR) ? JoinRelType.LEFT : kind)));
      return call.clone(call.getType(), operands);
    }
    return condition;
  }

  private RexNode found(RexSubQuery query, JoinRelType kind) {
    RelNode values =
        LogicalAggregate.create(
            rewrite(query.rel), List.of(), ImmutableBitSet.of(0), null, List.of());
    int place = rows.getRowType().getFieldCount();
    RexNode value = new RexInputRef(place, values.getRowType().getFieldList().getFirst().getType());
    RexNode equal = builder.makeCall(SqlStdOperatorTable.EQUALS, query.operands.getFirst(), value);
    rows = LogicalJoin.create(rows, values, List.of(), equal, Set.of(), kind);
    return kind == JoinRelType.INNER
        ? builder.makeLiteral(true)
        : builder.makeCall(SqlStdOperatorTable.IS_NOT_NULL, builder.makeInputRef(rows, place));
  }
}
