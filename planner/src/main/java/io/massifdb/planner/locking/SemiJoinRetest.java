package io.massifdb.planner.locking;

import io.massifdb.expression.collect.Each;
import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.algebra.Volatility;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/// PostgreSQL makes a join of IN and EXISTS in WHERE, so a changed row must still match a row that
/// its old version matched.
final class SemiJoinRetest {
  private SemiJoinRetest() {}

  /// Returns the retest of one of the filter's conditions, or null if it is not such an IN or
  /// EXISTS.
  ///
  /// @param old the filter's input row in the snapshot
  static @Nullable RexNode test(RexNode conjunct, Filter filter, PinnedRow old) {
    if (!(conjunct instanceof RexSubQuery query)) {
      return null;
    }
    return switch (query.getKind()) {
      case IN -> in(query, filter, old);
      case EXISTS -> exists(query, filter, old);
      default -> null;
    };
  }

  /// The partner equals the old values, so the query need not run again.
  private static @Nullable RexNode in(RexSubQuery query, Filter filter, PinnedRow old) {
    if (!Collections.disjoint(Trees.variables(query.rel), filter.getVariablesSet())
        || Volatility.isVolatile(query.operands)
        || Each.any(query.operands, Trees::hasSubQuery)) {
      return null;
    }
    RexBuilder builder = filter.getCluster().getRexBuilder();
    RexShuttle before =
        new RexShuttle() {
          @Override
          public RexNode visitInputRef(RexInputRef column) {
            return builder.makeFieldAccess(old.row(), column.getIndex());
          }
        };
    return Trees.and(
        builder,
        Each.map(
            query.operands,
            it -> builder.makeCall(SqlStdOperatorTable.EQUALS, it, it.accept(before))));
  }

  private static @Nullable RexNode exists(RexSubQuery query, Filter filter, PinnedRow old) {
    RelNode rows = query.rel;
    while (rows instanceof Project project) {
      rows = project.getInput();
    }
    if (!(rows instanceof Filter where) || SubQueries.hasEffects(query.rel)) {
      return null;
    }
    RexBuilder builder = filter.getCluster().getRexBuilder();
    RexShuttle before =
        new RexShuttle() {
          @Override
          public RexNode visitFieldAccess(RexFieldAccess access) {
            return access.getReferenceExpr() instanceof RexCorrelVariable row
                    && filter.getVariablesSet().contains(row.id)
                ? builder.makeFieldAccess(old.row(), access.getField().getIndex())
                : access;
          }
        };
    List<RexNode> conjuncts = RelOptUtil.conjunctions(where.getCondition());
    Set<RexNode> both = new LinkedHashSet<>(conjuncts);
    conjuncts.forEach(it -> both.add(it.accept(before)));
    return query.clone(Trees.filter(where.getInput(), List.copyOf(both), where.getVariablesSet()));
  }
}
