package io.massifdb.execution.trigger;

import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.layout.TableColumn;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.operator.Expressions;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.eval.CompiledExpression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.planner.plan.WriteDuties.PlannedTrigger;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A trigger that the running statement fires, with its WHEN.
final class ActiveTrigger {
  final TriggerSite site;
  private final @Nullable CompiledExpression condition;
  private final EvaluationContext evaluation;

  ActiveTrigger(
      PlannedTrigger planned,
      TableLayout table,
      SqlType rowType,
      @Nullable Owner role,
      EvaluationContext evaluation) {
    this.site = new TriggerSite(planned.trigger(), planned.event(), table, rowType, role);
    this.condition = Expressions.compile(planned.condition());
    this.evaluation = evaluation;
  }

  boolean is(Trigger.Time time, boolean forEachRow) {
    return site.trigger().time() == time && site.trigger().forEachRow() == forEachRow;
  }

  boolean holds(@Nullable Object @Nullable [] oldRow, @Nullable Object @Nullable [] newRow) {
    if (condition == null) {
      return true;
    }
    List<TableColumn> columns = site.table().columns();
    Vector[] both = new Vector[2 * columns.size()];
    for (int i = 0; i < both.length; i++) {
      @Nullable Object[] row = i < columns.size() ? oldRow : newRow;
      both[i] = Vector.create(columns.get(i % columns.size()).type(), 1);
      both[i].append(row == null ? null : row[i % columns.size()]);
    }
    return condition.filter(new Batch(1, both), new int[1], evaluation) > 0;
  }
}
