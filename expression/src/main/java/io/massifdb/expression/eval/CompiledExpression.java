package io.massifdb.expression.eval;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.LongVector;
import io.massifdb.expression.vector.Rows;
import io.massifdb.expression.vector.Vector;
import org.jspecify.annotations.Nullable;

/// An expression made ready by [Evaluator]. Immutable; many threads may use it at once.
public abstract class CompiledExpression {
  private static final Rows NO_COLUMNS = Rows.of(new Batch(1));

  private final SqlType type;

  CompiledExpression(SqlType type) {
    this.type = type;
  }

  public final SqlType type() {
    return type;
  }

  /// Evaluates the selected rows of the batch. The read-only result is aligned with the physical
  /// rows: the value of the i-th selected row is at `batch.row(i)`, and other rows are undefined.
  public final Vector evaluate(Batch batch, EvaluationContext context) {
    return evaluate(Rows.of(batch), context);
  }

  /// Writes the physical rows for which the (boolean) expression is true, ascending.
  ///
  /// @param selectionOut room for `batch.size()` entries; may be the batch's own selection
  /// @return number of rows written
  public final int filter(Batch batch, int[] selectionOut, EvaluationContext context) {
    Rows rows = Rows.of(batch);
    LongVector truth = (LongVector) evaluate(rows, context);
    int count = 0;
    for (int i = 0; i < rows.count(); i++) {
      int row = rows.row(i);
      if (!truth.isNull(row) && truth.getBoolean(row)) {
        selectionOut[count++] = row;
      }
    }
    return count;
  }

  /// The value of an expression without columns.
  public final @Nullable Object value(EvaluationContext context) {
    return value(NO_COLUMNS, context);
  }

  /// The value for the first of the rows. Some nodes pass text on as it is, where a vector would
  /// encode and decode all of it at each step.
  @Nullable Object value(Rows rows, EvaluationContext context) {
    return evaluate(rows, context).get(rows.row(0));
  }

  abstract Vector evaluate(Rows rows, EvaluationContext context);
}
