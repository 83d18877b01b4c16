package io.massifdb.execution;

import io.massifdb.expression.Batch;
import io.massifdb.expression.CompiledExpression;
import io.massifdb.expression.EvaluationContext;
import io.massifdb.expression.SqlType;
import io.massifdb.planner.layout.TableColumn;
import io.massifdb.planner.layout.TableLayout;
import io.massifdb.planner.plan.Conflict;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What DO UPDATE makes of a conflict.
interface ConflictUpdate {
  /// @param pair `old table row ++ excluded table row`
  /// @return one row, the new one of the table; null when the old one stays
  @Nullable Batch newRow(@Nullable Object[] pair);

  static ConflictUpdate of(
      Conflict.Assignments action, TableLayout table, EvaluationContext evaluation) {
    Expressions row = new Expressions(action.row());
    CompiledExpression condition = Expressions.compile(action.condition());
    List<SqlType> types =
        Stream.concat(table.columns().stream(), table.columns().stream())
            .map(TableColumn::type)
            .toList();
    return pair -> {
      BatchBuilder builder = new BatchBuilder(types);
      builder.appendDatums(pair);
      Batch input = builder.take();
      boolean spared = condition != null && condition.filter(input, new int[1], evaluation) == 0;
      return spared ? null : new Batch(1, row.evaluate(input, evaluation));
    };
  }

  static ConflictUpdate of(Operator query, List<SqlType> types, ScopedEvaluation evaluation) {
    return pair -> {
      evaluation.setRow(Conflict.ROW, pair);
      try (query) {
        query.open();
        Batch found = query.next();
        if (found == null) {
          return null;
        }
        BatchBuilder copy = new BatchBuilder(types);
        copy.append(found.columns(), found.row(0));
        return copy.take();
      }
    };
  }
}
