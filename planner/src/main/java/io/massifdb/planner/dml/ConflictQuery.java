package io.massifdb.planner.dml;

import io.massifdb.catalog.layout.TableColumn;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.plan.Conflict;
import io.massifdb.planner.plan.JoinKind;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.Apply;
import io.massifdb.planner.plan.PhysicalPlan.Compute;
import io.massifdb.planner.translate.QueryPlanner;
import io.massifdb.sqlfrontend.bind.result.BoundStatement.ConflictUpdate;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.logical.LogicalProject;

/// ON CONFLICT DO UPDATE with sub-queries: a plan that runs once for each conflict.
final class ConflictQuery {
  /// The correlation id of the condition's row, which is never read.
  private static final int UNREAD = Conflict.ROW - 1;

  private ConflictQuery() {}

  /// @param values as [ConflictUpdate#values], over a [ConflictRow]
  static PhysicalPlan of(
      ConflictUpdate update, Project values, TableLayout table, QueryPlanner queries) {
    int count = update.assignedColumnIds().size();
    PhysicalPlan assigned = queries.planForOneRow(part(values, values.getInput(), 0, count));
    if (!update.condition()) {
      return newRow(assigned, 0, update, table);
    }
    // Do not compute the values for a row that fails the condition, because they might raise an
    // error.
    RelNode row =
        values.getInput() instanceof Project queried ? queried.getInput() : values.getInput();
    PhysicalPlan condition = queries.planForOneRow(part(values, row, count, count + 1));
    PhysicalPlan passed =
        new Compute(condition.columns(), condition, new Column(0, SqlType.BOOLEAN), null);
    List<OutputColumn> columns = new ArrayList<>(passed.columns());
    columns.addAll(assigned.columns());
    return newRow(new Apply(columns, passed, assigned, JoinKind.INNER, UNREAD), 1, update, table);
  }

  private static RelNode part(Project all, RelNode input, int from, int to) {
    return LogicalProject.create(
        input,
        List.of(),
        all.getProjects().subList(from, to),
        all.getRowType().getFieldNames().subList(from, to),
        all.getVariablesSet());
  }

  private static PhysicalPlan newRow(
      PhysicalPlan input, int firstValue, ConflictUpdate update, TableLayout table) {
    List<OutputColumn> columns = new ArrayList<>();
    List<Expression> row = new ArrayList<>();
    for (TableColumn column : table.columns()) {
      int assigned = update.assignedColumnIds().indexOf(column.id());
      columns.add(new OutputColumn(column.name(), column.type()));
      row.add(
          assigned < 0
              ? new Expression.Correlation(Conflict.ROW, row.size(), column.type())
              : new Column(firstValue + assigned, column.type()));
    }
    return new Compute(columns, input, null, row);
  }
}
