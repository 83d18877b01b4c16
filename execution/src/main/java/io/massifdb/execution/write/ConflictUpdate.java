package io.massifdb.execution.write;

import io.massifdb.catalog.layout.TableColumn;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.operator.BatchBuilder;
import io.massifdb.execution.operator.Expressions;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.operator.ScopedEvaluation;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.eval.CompiledExpression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.Conflict;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Computes the new row for ON CONFLICT DO UPDATE.
public interface ConflictUpdate {
  /// @param pair `old table row ++ excluded table row`, and the old row's stamp if
  ///   [Conflict#readsStamp]
  /// @return one row, the new one of the table; null when the old one stays
  @Nullable Batch newRow(@Nullable Object[] pair);

  static ConflictUpdate of(
      Conflict.Assignments action,
      TableLayout table,
      boolean readsStamp,
      EvaluationContext evaluation) {
    Expressions row = new Expressions(action.row());
    CompiledExpression condition = Expressions.compile(action.condition());
    List<SqlType> types =
        Stream.concat(
                Stream.of(table.columns(), table.columns())
                    .flatMap(List::stream)
                    .map(TableColumn::type),
                readsStamp ? Stream.of(SqlType.INT8) : Stream.empty())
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
