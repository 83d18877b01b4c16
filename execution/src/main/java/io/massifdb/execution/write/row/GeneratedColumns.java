package io.massifdb.execution.write.row;

import io.massifdb.execution.operator.Expressions;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.planner.plan.GeneratedValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Computes generated columns of new table rows.
public final class GeneratedColumns {
  private final List<GeneratedValue> generated;
  private final Expressions values;
  private final EvaluationContext context;

  public GeneratedColumns(List<GeneratedValue> generated, EvaluationContext context) {
    this.generated = generated;
    this.values = new Expressions(Each.map(generated, GeneratedValue::value));
    this.context = context;
  }

  /// The row as a BEFORE trigger sees it: its generated columns are not computed yet.
  public @Nullable Object[] cleared(@Nullable Object[] row) {
    generated.forEach(column -> row[column.ordinal()] = null);
    return row;
  }

  public Batch fill(Batch rows) {
    if (generated.isEmpty() || rows.size() == 0) {
      return rows;
    }
    Vector[] columns = rows.columns().clone();
    Vector[] computed = values.evaluate(rows, context);
    for (int i = 0; i < computed.length; i++) {
      columns[generated.get(i).ordinal()] = computed[i];
    }
    return new Batch(rows.rowCount(), columns, rows.selection(), rows.size());
  }
}
