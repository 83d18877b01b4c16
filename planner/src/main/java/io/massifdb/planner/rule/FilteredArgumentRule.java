package io.massifdb.planner.rule;

import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.algebra.Volatility;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelCollation;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.ImmutableBitSet;

/// In `sum(1 / x) FILTER (WHERE x <> 0)` the argument is computed only for the rows that pass.
public final class FilteredArgumentRule extends RewriteRule<LogicalAggregate> {
  public FilteredArgumentRule() {
    super(LogicalAggregate.class, FilteredArgumentRule::applies);
  }

  private static boolean applies(Aggregate aggregate) {
    for (AggregateCall call : aggregate.getAggCallList()) {
      if (call.hasFilter()
          && aggregate.getInput().stripped() instanceof Project project
          && call.getArgList().stream().anyMatch(it -> isUnguarded(it, call, project))) {
        return true;
      }
    }
    return false;
  }

  private static boolean isUnguarded(int argument, AggregateCall call, Project project) {
    RexNode filter = project.getProjects().get(call.filterArg);
    return argument != call.filterArg
        && project.getProjects().get(argument) instanceof RexCall value
        && !value.getType().isStruct()
        && !(value.isA(SqlKind.CASE)
            && value.operands.size() == 3
            && value.operands.getFirst().equals(filter)
            && RexLiteral.isNullLiteral(value.operands.getLast()))
        && (Volatility.isVolatile(value)
            || Trees.anyPart(value, it -> it instanceof RexInputRef || it instanceof RexSubQuery));
  }

  @Override
  protected RelNode rewrite(LogicalAggregate aggregate) {
    Project project = (Project) aggregate.getInput().stripped();
    RexBuilder builder = aggregate.getCluster().getRexBuilder();
    List<RexNode> columns = new ArrayList<>(project.getProjects());
    // A filter is now needed twice; one that must not be copied becomes a column first.
    List<RexNode> below = Trees.columns(project.getInput());
    for (AggregateCall call : aggregate.getAggCallList()) {
      RexNode filter = call.hasFilter() ? columns.get(call.filterArg) : null;
      if (filter != null && (Volatility.isVolatile(filter) || Trees.hasSubQuery(filter))) {
        columns.set(call.filterArg, new RexInputRef(below.size(), filter.getType()));
        below.add(filter);
      }
    }
    List<AggregateCall> calls = new ArrayList<>();
    for (AggregateCall call : aggregate.getAggCallList()) {
      List<Integer> arguments = new ArrayList<>();
      for (int argument : call.getArgList()) {
        boolean guards = call.hasFilter() && isUnguarded(argument, call, project);
        arguments.add(guards ? columns.size() : argument);
        if (guards) {
          RexNode none = builder.makeNullLiteral(columns.get(argument).getType());
          List<RexNode> operands =
              List.of(columns.get(call.filterArg), columns.get(argument), none);
          columns.add(builder.makeCall(none.getType(), SqlStdOperatorTable.CASE, operands));
        }
      }
      calls.add(call.withArgList(arguments).withCollation(moved(call, arguments)));
    }
    ImmutableBitSet used = used(aggregate, calls);
    for (int column : used(aggregate, aggregate.getAggCallList()).except(used)) {
      columns.set(column, builder.makeNullLiteral(columns.get(column).getType()));
    }
    RelNode input =
        below.size() == project.getInput().getRowType().getFieldCount()
            ? project.getInput()
            : Trees.project(project.getInput(), below, project.getVariablesSet());
    List<String> names = new ArrayList<>(project.getRowType().getFieldNames());
    while (names.size() < columns.size()) {
      names.add("argument" + names.size());
    }
    return aggregate.copy(
        aggregate.getTraitSet(),
        LogicalProject.create(input, List.of(), columns, names, project.getVariablesSet()),
        aggregate.getGroupSet(),
        aggregate.getGroupSets(),
        calls);
  }

  /// An argument that is also a key of the call's ORDER BY stays one.
  private static RelCollation moved(AggregateCall call, List<Integer> arguments) {
    List<RelFieldCollation> keys = new ArrayList<>();
    for (RelFieldCollation key : call.getCollation().getFieldCollations()) {
      int place = call.getArgList().indexOf(key.getFieldIndex());
      keys.add(place < 0 ? key : key.withFieldIndex(arguments.get(place)));
    }
    return RelCollations.of(keys);
  }

  private static ImmutableBitSet used(Aggregate aggregate, List<AggregateCall> calls) {
    return ImmutableBitSet.of(RelOptUtil.getAllFields2(aggregate.getGroupSet(), calls));
  }
}
