package io.massifdb.planner.decorrelate;

import com.google.common.collect.ImmutableSet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;

/// Sub-queries that are computed in a projection below the node that needs their values:
///
/// - those in the arguments of window functions,
/// - those in what another sub-query is compared with, as in `(SELECT a) IN (SELECT b)`. Calcite
///   copies such an operand to places where nothing delivers the row that it reads,
/// - a NULL before IN and a correlated sub-query: written as NULL it is never false for Calcite,
///   not even among no rows.
final class LiftedSubQueries {
  private final RexBuilder builder;
  private final RelNode input;
  private final List<RexNode> below;
  private final Map<RexNode, RexInputRef> places = new LinkedHashMap<>();

  private final RexShuttle all =
      new RexShuttle() {
        @Override
        public RexNode visitSubQuery(RexSubQuery subQuery) {
          return lifted(subQuery);
        }
      };

  private final RexShuttle ofOperands =
      new RexShuttle() {
        @Override
        public RexNode visitSubQuery(RexSubQuery subQuery) {
          boolean correlated = !RelOptUtil.getVariablesUsed(subQuery.rel).isEmpty();
          List<RexNode> operands = new ArrayList<>();
          for (RexNode operand : subQuery.getOperands()) {
            boolean missing = correlated && RexLiteral.isNullLiteral(operand);
            operands.add(missing ? lifted(operand) : operand.accept(all));
          }
          return operands.equals(subQuery.getOperands())
              ? subQuery
              : subQuery.clone(subQuery.getType(), operands);
        }
      };

  private LiftedSubQueries(RelNode node) {
    this.builder = node.getCluster().getRexBuilder();
    this.input = node.getInput(0);
    this.below = new ArrayList<>(builder.identityProjects(input.getRowType()));
  }

  private RexNode lifted(RexNode value) {
    return places.computeIfAbsent(
        value,
        each -> {
          below.add(each);
          return new RexInputRef(below.size() - 1, each.getType());
        });
  }

  /// The node without sub-queries in the operands of others.
  static RelNode ofOperands(RelNode node) {
    return switch (node) {
      case LogicalProject project when RexUtil.SubQueryFinder.containsSubQuery(project) -> {
        LiftedSubQueries lifted = new LiftedSubQueries(project);
        yield lifted.project(project, lifted.ofOperands, project.getVariablesSet());
      }
      case LogicalFilter filter when RexUtil.SubQueryFinder.containsSubQuery(filter) ->
          new LiftedSubQueries(filter).filter(filter);
      default -> node;
    };
  }

  /// The projection without sub-queries when it has window functions.
  static RelNode ofWindows(LogicalProject project) {
    boolean needed =
        RexUtil.SubQueryFinder.containsSubQuery(project)
            && project.getProjects().stream().anyMatch(RexOver::containsOver);
    if (!needed) {
      return project;
    }
    LiftedSubQueries lifted = new LiftedSubQueries(project);
    return lifted.project(project, lifted.all, Set.of());
  }

  private RelNode project(LogicalProject project, RexShuttle lift, Set<CorrelationId> variables) {
    List<RexNode> above = lift.apply(project.getProjects());
    return places.isEmpty()
        ? project
        : LogicalProject.create(
            lower(project.getVariablesSet()),
            project.getHints(),
            above,
            project.getRowType(),
            variables);
  }

  private RelNode filter(LogicalFilter filter) {
    RexNode condition = filter.getCondition().accept(ofOperands);
    if (places.isEmpty()) {
      return filter;
    }
    RelNode filtered =
        LogicalFilter.create(
            lower(filter.getVariablesSet()),
            condition,
            ImmutableSet.copyOf(filter.getVariablesSet()));
    return LogicalProject.create(
        filtered,
        List.of(),
        builder.identityProjects(input.getRowType()),
        filter.getRowType(),
        Set.of());
  }

  private RelNode lower(Set<CorrelationId> variables) {
    return LogicalProject.create(input, List.of(), below, (List<String>) null, variables);
  }
}
