package io.massifdb.execution.operator.scan;

import io.massifdb.execution.ExecutionContext;
import io.massifdb.execution.operator.BatchBuilder;
import io.massifdb.execution.operator.Operator;
import io.massifdb.expression.Expression;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.eval.EvaluationContext;
import io.massifdb.expression.eval.Evaluator;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.PhysicalPlan.SystemTableScan;
import io.massifdb.sqlfrontend.system.SequenceRow;
import io.massifdb.sqlfrontend.system.SystemTable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The rows of a table of the catalogue.
public final class SystemTableOperator implements Operator {
  private final SystemTableScan plan;
  private final ExecutionContext context;
  private final EvaluationContext scope;
  private List<List<@Nullable Object>> rows = List.of();
  private @Nullable List<List<@Nullable Object>> all;
  private int next;

  public SystemTableOperator(
      SystemTableScan plan, ExecutionContext context, EvaluationContext scope) {
    this.scope = scope;
    this.plan = plan;
    this.context = context;
  }

  @Override
  public void open() {
    next = 0;
    SystemTable table = table();
    if (relation() instanceof Long oid) {
      rows = table.rowsOf(oid, context.system().get(), plan.ordinals());
      return;
    }
    // A correlated sub-query opens it for each outer row. Only a sequence moves meanwhile.
    if (all == null || table instanceof SequenceRow) {
      all = table.rows(context.system().get(), plan.ordinals());
    }
    rows = all;
  }

  private SystemTable table() {
    return context
        .systemTables()
        .find(plan.schema(), plan.table())
        .or(() -> SequenceRow.find(context.system().get(), plan.schema(), plan.table()))
        .orElseThrow(() -> new AssertionError("no system table " + plan.table()));
  }

  private @Nullable Object relation() {
    Expression relation = plan.access().relation();
    try {
      return relation == null ? null : Evaluator.evaluateConstant(relation, scope);
    } catch (SqlException _) {
      return null; // the filter raises it again, unless an earlier condition guards it
    }
  }

  @Override
  public @Nullable Batch next() {
    BatchBuilder builder = new BatchBuilder(plan.types());
    int width = plan.ordinals().size();
    while (next < rows.size() && !builder.isFull()) {
      List<@Nullable Object> row = rows.get(next++);
      @Nullable Object[] values = new @Nullable Object[width];
      for (int i = 0; i < width; i++) {
        values[i] = row.get(plan.ordinals().get(i));
      }
      builder.appendDatums(values);
    }
    return builder.takeIfAny();
  }

  @Override
  public void close() {
    rows = List.of();
  }
}
