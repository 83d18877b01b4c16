package io.massifdb.sqlfrontend.validate;

import com.google.common.collect.ImmutableSet;
import io.massifdb.kvapi.admission.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;

/// Gives every node with sub-queries a correlation variable of its own, by which they read the row
/// for which they run, and binds what the right sides of joins read of the left, from the outside
/// to the inside.
final class SubQueryRows extends RelHomogeneousShuttle {
  /// How many sub-queries are around the nodes that are visited.
  private final int depth;

  /// Where the left sides of the joins with LATERAL begin, by their variables.
  private final Map<CorrelationId, Integer> lefts;

  private final RexShuttle inside =
      new RexShuttle() {
        @Override
        public RexNode visitSubQuery(RexSubQuery subQuery) {
          RelNode rel = subQuery.rel.accept(new SubQueryRows(depth + 1, lefts));
          return ((RexSubQuery) super.visitSubQuery(subQuery)).clone(rel);
        }
      };

  private SubQueryRows(int depth, Map<CorrelationId, Integer> lefts) {
    this.depth = depth;
    this.lefts = lefts;
  }

  /// @param depth how many sub-queries are around the root
  static RelNode bind(RelNode root, int depth, Map<CorrelationId, Integer> lefts) {
    return root.accept(new SubQueryRows(depth, lefts));
  }

  @Override
  public RelNode visit(RelNode other) {
    Work.checkpoint();
    return super.visit(bound(other).accept(inside));
  }

  private RelNode bound(RelNode node) {
    return switch (node) {
      case LogicalProject project -> {
        Reads reads = new Reads(project.getProjects(), project, project.getInput().getRowType());
        yield reads.variables.isEmpty()
            ? project
            : LogicalProject.create(
                project.getInput(),
                project.getHints(),
                reads.expressions,
                project.getRowType(),
                reads.variables);
      }
      case LogicalFilter filter -> {
        Reads reads = new Reads(List.of(filter.getCondition()), filter, filter.getRowType());
        yield reads.variables.isEmpty()
            ? filter
            : LogicalFilter.create(
                filter.getInput(),
                reads.expressions.getFirst(),
                ImmutableSet.copyOf(reads.variables));
      }
      case LogicalJoin join when RexUtil.SubQueryFinder.containsSubQuery(join) ->
          bound(new QueriedJoins(join).apart());
      case LogicalCorrelate join -> ofLeft(join);
      default -> node;
    };
  }

  private RelNode ofLeft(LogicalCorrelate join) {
    CorrelationId variable = join.getCorrelationId();
    Integer start = lefts.get(variable);
    if (start == null) {
      return join;
    }
    OuterRows rows = new OuterRows(join.getCluster(), variable, join.getLeft().getRowType());
    return join.copy(
        join.getTraitSet(), List.of(join.getLeft(), rows.ofLeft(join.getRight(), start)));
  }

  /// The expressions of a node with their outer columns bound. The variable is there also where
  /// only rows further out are read: else the rules that replace sub-queries would take those for
  /// the node's own.
  private final class Reads {
    final List<RexNode> expressions = new ArrayList<>();
    final Set<CorrelationId> variables;

    Reads(List<RexNode> originals, RelNode node, RelDataType row) {
      CorrelationId variable = node.getCluster().createCorrel();
      OuterRows rows = new OuterRows(node.getCluster(), variable, row);
      boolean[] correlated = new boolean[1];
      RexShuttle search =
          new RexShuttle() {
            @Override
            public RexNode visitSubQuery(RexSubQuery subQuery) {
              correlated[0] |= !RelOptUtil.getVariablesUsed(subQuery.rel).isEmpty();
              return super.visitSubQuery(subQuery);
            }
          };
      for (RexNode original : originals) {
        RexNode bound = rows.ofRow(original, depth);
        bound.accept(search);
        expressions.add(bound);
      }
      // The query of a view was bound before.
      boolean boundBefore = !node.getVariablesSet().isEmpty() && rows.read().isEmpty();
      variables = correlated[0] && !boundBefore ? Set.of(variable) : Set.of();
    }
  }
}
