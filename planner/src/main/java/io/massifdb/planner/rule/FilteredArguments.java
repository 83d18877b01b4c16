package io.massifdb.planner.rule;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/// In `sum(1 / x) FILTER (WHERE x <> 0)` the argument is computed only of the rows that pass.
public final class FilteredArguments {
  private FilteredArguments() {}

  public static Aggregate guarded(Aggregate aggregate) {
    if (!(aggregate.getInput() instanceof LogicalProject project)
        || aggregate.getAggCallList().stream().noneMatch(AggregateCall::hasFilter)) {
      return aggregate;
    }
    List<RexNode> columns = new ArrayList<>(project.getProjects());
    List<AggregateCall> calls = new ArrayList<>();
    for (AggregateCall call : aggregate.getAggCallList()) {
      boolean repeatable = call.hasFilter() && RexUtil.isDeterministic(columns.get(call.filterArg));
      List<Integer> arguments = new ArrayList<>(call.getArgList());
      if (repeatable) {
        arguments.replaceAll(place ->
            guard(
                place,
                columns.get(call.filterArg),
                columns,
                aggregate.getCluster().getRexBuilder()));
      }
      calls.add(call.withArgList(arguments));
    }
    List<String> names = new ArrayList<>(project.getRowType().getFieldNames());
    while (names.size() < columns.size()) {
      names.add("argument" + names.size());
    }
    return aggregate.copy(
        aggregate.getTraitSet(),
        LogicalProject.create(project.getInput(), List.of(), columns, names, Set.of()),
        aggregate.getGroupSet(),
        aggregate.getGroupSets(),
        calls);
  }

  private static int guard(int place, RexNode filter, List<RexNode> columns, RexBuilder builder) {
    if (!(columns.get(place) instanceof RexCall value)
        || RelOptUtil.InputFinder.bits(value).isEmpty()
        || value.getType().isStruct()) {
      return place;
    }
    RexNode none = builder.makeNullLiteral(value.getType());
    columns.add(
        builder.makeCall(none.getType(), SqlStdOperatorTable.CASE, List.of(filter, value, none)));
    return columns.size() - 1;
  }
}
