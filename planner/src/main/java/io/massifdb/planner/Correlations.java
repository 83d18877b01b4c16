package io.massifdb.planner;

import io.massifdb.expression.FunctionLibrary;
import io.massifdb.expression.ResolvedFunction;
import io.massifdb.expression.SqlType;
import io.massifdb.expression.TypeKind;
import io.massifdb.sqlfrontend.validate.LockingScan;
import io.massifdb.sqlfrontend.validate.TypeFactory;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;

/// What Calcite's rewrites of sub-queries do not get right by themselves.
///
/// Before them: a sub-query in the argument of a window function is computed below the window, and
/// one in what another sub-query is compared with below that. After them: a limit of one row below
/// a correlation is kept from becoming MIN or MAX, which forget NULLs and do not exist for all
/// types.
final class Correlations {
  private Correlations() {}

  static RelNode prepare(RelNode root) {
    return root.accept(new Preparation());
  }

  static RelNode correct(RelNode root) {
    return new Correction(false).visit(root);
  }

  /// Whether Calcite's decorrelation may be trusted with the tree: where the outer row is read by
  /// conditions alone, together with inner ones. For an outer column among the results of a
  /// sub-query it multiplies rows, conditions on the outer row alone it confuses, it loses the
  /// order in which an aggregate takes its rows. It loses rows too where a sub-query of a sub-query
  /// reads the row two levels up, and where an inner join asks for an aggregate over nothing: `FROM
  /// a, LATERAL (SELECT max(b.y) FROM b WHERE b.x = a.x)` has every row of `a`. Of a join whose two
  /// sides read the outer row it forgets what one of them read. Groups by nothing but constants, of
  /// which there are none for no rows, become one aggregate of all, of which there is one; ROLLUP
  /// loses its total of no rows, and columns behind a constant by which rows are grouped are taken
  /// for others. A window function sees the rows of all outer rows at once.
  static boolean mayGo(RelNode root) {
    OuterReads reads = new OuterReads();
    root.accept(reads);
    return !reads.notTrusted && !NullKeys.mayBeLost(root);
  }

  private static final class OuterReads extends RelHomogeneousShuttle {
    private boolean notTrusted;

    @Override
    public RelNode visit(RelNode node) {
      if (node instanceof LockingScan) {
        notTrusted =
            true; // run for all outer rows at once, a sub-query would lock rows that none wants
      } else if (node instanceof LogicalFilter filter) {
        notTrusted |=
            RelOptUtil.conjunctions(filter.getCondition()).stream().anyMatch(OuterReads::isOuter);
      } else if (node instanceof LogicalCorrelate correlate) {
        Set<CorrelationId> read = RelOptUtil.getVariablesUsed(correlate.getRight());
        notTrusted |= !Set.of(correlate.getCorrelationId()).containsAll(read);
        notTrusted |=
            correlate.getJoinType() == JoinRelType.INNER
                && aggregatesAll(correlate.getRight(), correlate.getCorrelationId());
      } else if (node instanceof LogicalJoin join) {
        notTrusted |= !SemiJoins.variables(join.getCondition()).isEmpty();
        notTrusted |=
            !RelOptUtil.getVariablesUsed(join.getLeft()).isEmpty()
                && !RelOptUtil.getVariablesUsed(join.getRight()).isEmpty();
      } else if (node instanceof Aggregate aggregate) {
        notTrusted |=
            aggregate.getAggCallList().stream()
                .anyMatch(call -> !call.getCollation().getFieldCollations().isEmpty());
        notTrusted |= isByConstants(aggregate) && RelOptUtil.getVariablesUsed(aggregate).isEmpty();
        boolean misplaced = constantKeys(aggregate) > 0 && !isByConstants(aggregate);
        notTrusted |=
            (hasTotal(aggregate) || misplaced) && !RelOptUtil.getVariablesUsed(aggregate).isEmpty();
      } else {
        notTrusted |=
            node instanceof LogicalProject project
                && RexOver.containsOver(project.getProjects(), null)
                && !RelOptUtil.getVariablesUsed(project).isEmpty();
        node.accept(
            new RexShuttle() {
              @Override
              public RexNode visitFieldAccess(RexFieldAccess access) {
                notTrusted |= access.getReferenceExpr() instanceof RexCorrelVariable;
                return access;
              }
            });
      }
      return super.visit(node);
    }

    /// Whether an aggregate without groups, which has a row for no rows, reads the outer row.
    private static boolean aggregatesAll(RelNode node, CorrelationId outer) {
      return (node instanceof Aggregate aggregate
              && aggregate.getGroupSet().isEmpty()
              && GroupedCorrelations.reads(aggregate, outer))
          || node.getInputs().stream().anyMatch(input -> aggregatesAll(input, outer));
    }

    /// Whether one of several sets of keys is empty, and so has a row even for no rows.
    private static boolean hasTotal(Aggregate aggregate) {
      return !aggregate.getGroupSet().isEmpty()
          && aggregate.getGroupSets().stream().anyMatch(ImmutableBitSet::isEmpty);
    }

    private static boolean isByConstants(Aggregate aggregate) {
      return !aggregate.getGroupSet().isEmpty()
          && constantKeys(aggregate) == aggregate.getGroupCount();
    }

    private static long constantKeys(Aggregate aggregate) {
      return aggregate.getInput() instanceof LogicalProject project
          ? aggregate.getGroupSet().asList().stream()
              .filter(key -> project.getProjects().get(key) instanceof RexLiteral)
              .count()
          : 0;
    }

    /// Whether a condition reads the outer row and nothing else.
    private static boolean isOuter(RexNode condition) {
      return RelOptUtil.InputFinder.bits(condition).isEmpty()
          && !SemiJoins.variables(condition).isEmpty();
    }
  }

  /// Values that differ may be equal in the type in which they are compared; a join with the
  /// different ones would then find a row twice.
  private static RelNode asCompared(RelNode rows, List<RexNode> operands) {
    RexBuilder builder = rows.getCluster().getRexBuilder();
    List<RexNode> columns = new ArrayList<>(builder.identityProjects(rows.getRowType()));
    boolean changed = false;
    for (int i = 0; i < columns.size(); i++) {
      SqlType own = RelTypes.toSqlType(columns.get(i).getType());
      ResolvedFunction equal =
          FunctionLibrary.resolve("=", List.of(RelTypes.toSqlType(operands.get(i).getType()), own));
      SqlType compared = equal == null ? own : equal.arguments().get(1);
      if (!compared.sameKind(own)
          && (compared.kind() == TypeKind.FLOAT8 || compared.kind() == TypeKind.CHAR)) {
        columns.set(
            i,
            builder.makeAbstractCast(
                ((TypeFactory) builder.getTypeFactory())
                    .type(compared, columns.get(i).getType().isNullable()),
                columns.get(i),
                false));
        changed = true;
      }
    }
    return changed
        ? LogicalProject.create(
            rows, List.of(), columns, rows.getRowType().getFieldNames(), Set.of())
        : rows;
  }

  private static final class Preparation extends RelHomogeneousShuttle {
    private final RexShuttle inside =
        new RexShuttle() {
          @Override
          public RexNode visitSubQuery(RexSubQuery subQuery) {
            RelNode prepared = subQuery.rel.accept(Preparation.this);
            RexSubQuery visited = (RexSubQuery) super.visitSubQuery(subQuery);
            return visited.clone(
                visited.isA(SqlKind.IN) ? asCompared(prepared, visited.operands) : prepared);
          }
        };

    @Override
    public RelNode visit(RelNode other) {
      RelNode lifted = LiftedSubQueries.ofOperands(other);
      RelNode node = RowMembership.exact(super.visit(lifted).accept(inside));
      return node instanceof LogicalProject project ? LiftedSubQueries.ofWindows(project) : node;
    }
  }

  private static final class Correction extends RelHomogeneousShuttle {
    /// Whether the node is on the right side of a correlated join.
    private final boolean correlated;

    Correction(boolean correlated) {
      this.correlated = correlated;
    }

    @Override
    public RelNode visit(RelNode other) {
      if (other instanceof LogicalCorrelate correlate) {
        RelNode left = visit(correlate.getLeft());
        RelNode right = new Correction(true).visit(correlate.getRight());
        return correlate.copy(correlate.getTraitSet(), List.of(left, right));
      }
      RelNode node = super.visit(other);
      if (correlated
          && node instanceof LogicalSort sort
          && sort.fetch != null
          && sort.offset == null) {
        RexBuilder builder = sort.getCluster().getRexBuilder();
        return LogicalSort.create(
            sort.getInput(),
            sort.getCollation(),
            builder.makeExactLiteral(BigDecimal.ZERO),
            sort.fetch);
      }
      return node;
    }
  }
}
