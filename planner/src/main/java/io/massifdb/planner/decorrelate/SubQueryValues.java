package io.massifdb.planner.decorrelate;

import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.rule.RewriteRule;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Collect;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlQuantifyOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.tools.RelBuilder;

/// A sub-query as a relation of one row and one column, which reads the query's rows once.
final class SubQueryValues {
  private SubQueryValues() {}

  /// @param rows replaces the query's rows
  /// @param operands replace the query's operands; they read no input column
  static RelNode of(RexSubQuery query, RelNode rows, List<RexNode> operands) {
    RelBuilder builder = RewriteRule.BUILDER.create(rows.getCluster(), null);
    return switch (query.getKind()) {
      case SCALAR_QUERY ->
          builder
              .push(rows)
              .aggregate(
                  builder.groupKey(),
                  builder.aggregateCall(SqlStdOperatorTable.SINGLE_VALUE, builder.field(0)))
              .build();
      case EXISTS ->
          builder
              .push(Trees.firstRow(rows))
              .aggregate(builder.groupKey(), builder.count())
              .project(builder.greaterThan(builder.field(0), builder.literal(0)))
              .build();
      case IN -> any(builder.push(rows), SqlStdOperatorTable.EQUALS, operands);
      case SOME ->
          any(
              builder.push(rows),
              RexUtil.op(((SqlQuantifyOperator) query.op).comparisonKind),
              operands);
      default -> Collect.create(rows, query.getKind(), "x");
    };
  }

  /// True if a comparison is true; else NULL if one is NULL; else false.
  private static RelNode any(RelBuilder builder, SqlOperator comparison, List<RexNode> operands) {
    RexBuilder rex = builder.getRexBuilder();
    List<RexNode> comparisons = new ArrayList<>();
    for (RexNode operand : operands) {
      comparisons.add(rex.makeCall(comparison, operand, builder.field(comparisons.size())));
    }
    builder.push(Trees.project(builder.build(), List.of(Trees.and(rex, comparisons))));
    builder.aggregate(
        builder.groupKey(),
        builder.max(builder.field(0)),
        builder.count(builder.field(0)),
        builder.count());
    RexNode found = rex.makeCall(SqlStdOperatorTable.IS_TRUE, builder.field(0));
    RexNode unknown =
        rex.makeCall(SqlStdOperatorTable.LESS_THAN, builder.field(1), builder.field(2));
    RexNode none = rex.makeNullLiteral(found.getType());
    List<RexNode> branches =
        List.of(found, rex.makeLiteral(true), unknown, none, rex.makeLiteral(false));
    return Trees.project(
        builder.build(), List.of(rex.makeCall(none.getType(), SqlStdOperatorTable.CASE, branches)));
  }
}
