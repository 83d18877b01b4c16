package io.massifdb.planner.decorrelate;

import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.algebra.Volatility;
import io.massifdb.planner.rule.RewriteRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;

/// Turns EXISTS and NOT EXISTS conditions into semi and anti joins if only the subquery's own
/// conditions read the outer row. `Filter(a, EXISTS(Filter(b, b.x = a.x AND b.y > 1)))` becomes
/// `SemiJoin(a, Filter(b, b.y > 1), b.x = a.x)`.
///
/// Calcite's rule would compute the outer rows a second time to find their matches, so it gets only
/// the other forms.
public final class ExistsToSemiJoinRule extends RewriteRule<LogicalFilter> {
  public ExistsToSemiJoinRule() {
    super(
        LogicalFilter.class,
        filter ->
            filter.getVariablesSet().size() == 1
                && Trees.hasSubQuery(filter, query -> query.isA(SqlKind.EXISTS)));
  }

  @Override
  protected @Nullable RelNode rewrite(LogicalFilter filter) {
    List<RexNode> below = new ArrayList<>();
    List<RexNode> above = new ArrayList<>();
    List<Partner> partners = new ArrayList<>();
    for (RexNode condition : RelOptUtil.conjunctions(filter.getCondition())) {
      Partner partner = partner(condition, filter);
      if (partner != null) {
        partners.add(partner);
      } else {
        // Conditions that read a row further out stay on top, where the enclosing level finds them.
        RexSubQuery inner = RexUtil.SubQueryFinder.find(condition);
        boolean cheap = inner == null || inner.getKind() == SqlKind.SCALAR_QUERY;
        (cheap && Trees.variables(condition).isEmpty() && !Volatility.isVolatile(condition)
                ? below
                : above)
            .add(condition);
      }
    }
    if (partners.isEmpty()) {
      return null;
    }
    RelNode node = Trees.filter(filter.getInput(), below, Set.of());
    for (Partner partner : partners) {
      node =
          LogicalJoin.create(
              node, partner.rows(), List.of(), partner.condition(), Set.of(), partner.kind());
    }
    return Trees.filter(node, above, filter.getVariablesSet());
  }

  /// The right side of a join in place of a condition.
  private record Partner(RelNode rows, RexNode condition, JoinRelType kind) {}

  private static @Nullable Partner partner(RexNode condition, LogicalFilter outer) {
    boolean negated = condition.getKind() == SqlKind.NOT;
    RexNode tested = negated ? ((RexCall) condition).operands.get(0) : condition;
    if (!(tested instanceof RexSubQuery subQuery)
        || subQuery.getKind() != SqlKind.EXISTS
        || outer.getVariablesSet().isEmpty()) {
      return null;
    }
    RelNode rows = subQuery.rel;
    while (rows instanceof LogicalProject project && isPlain(project)) {
      rows = project.getInput();
    }
    if (!(rows instanceof LogicalFilter filter)
        || filter.getVariablesSet().stream()
            .anyMatch(Trees.variables(filter.getCondition())::contains)) {
      return null;
    }
    CorrelationId row = outer.getVariablesSet().iterator().next();
    List<RexNode> own = new ArrayList<>();
    List<RexNode> joining = new ArrayList<>();
    for (RexNode each : RelOptUtil.conjunctions(filter.getCondition())) {
      (Trees.variables(each).isEmpty() ? own : joining).add(each);
    }
    boolean possible =
        !joining.isEmpty()
            && joining.stream().allMatch(each -> isOver(each, row))
            && !Trees.variables(filter.getInput()).contains(row);
    if (!possible) {
      return null;
    }
    int width = outer.getRowType().getFieldCount();
    RexNode all =
        RexUtil.composeConjunction(outer.getCluster().getRexBuilder(), joining)
            .accept(new OverBoth(row, width));
    return new Partner(
        Trees.filter(filter.getInput(), own, Set.of()),
        all,
        negated ? JoinRelType.ANTI : JoinRelType.SEMI);
  }

  private static boolean isOver(RexNode condition, CorrelationId row) {
    return RexUtil.SubQueryFinder.find(condition) == null
        && Trees.variables(condition).equals(Set.of(row));
  }

  /// Whether the projection calls no function, and so certainly gives one row per input row.
  private static boolean isPlain(LogicalProject project) {
    return project.getProjects().stream()
        .allMatch(each ->
            each instanceof RexInputRef
                || each instanceof RexLiteral
                || each instanceof RexFieldAccess);
  }

  /// Rewrites the conditions of a subquery as those of a join.
  private static final class OverBoth extends RexShuttle {
    private final CorrelationId row;
    private final int width;

    OverBoth(CorrelationId row, int width) {
      this.row = row;
      this.width = width;
    }

    @Override
    public RexNode visitInputRef(RexInputRef reference) {
      return new RexInputRef(reference.getIndex() + width, reference.getType());
    }

    @Override
    public RexNode visitFieldAccess(RexFieldAccess access) {
      return access.getReferenceExpr() instanceof RexCorrelVariable variable
              && variable.id.equals(row)
          ? new RexInputRef(access.getField().getIndex(), access.getType())
          : access;
    }
  }
}
