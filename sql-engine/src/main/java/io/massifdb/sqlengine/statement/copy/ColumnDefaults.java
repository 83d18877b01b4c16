package io.massifdb.sqlengine.statement.copy;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.execution.BatchInserter;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.eval.CompiledExpression;
import io.massifdb.expression.eval.Evaluator;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Computes the values for which the option DEFAULT of COPY FROM stands.
final class ColumnDefaults {
  private static final Batch ONE_ROW = new Batch(1, new Vector[0]);

  private final List<ColumnDescriptor> columns;
  private final List<CompiledExpression> values;
  private final EvaluationContext evaluation;
  private final boolean seeEarlierRows;

  /// @param insert the plan of an INSERT that gives each of the columns DEFAULT
  ColumnDefaults(
      List<ColumnDescriptor> columns, PlannedStatement insert, EvaluationContext evaluation) {
    BatchInserter inserter = new BatchInserter((PhysicalPlan.Mutation) insert.plan());
    this.columns = columns;
    this.values = Each.map(columns, it -> Evaluator.compile(inserter.valueOf(it.id())));
    this.evaluation = evaluation;
    this.seeEarlierRows = insert.writesRowByRow();
  }

  /// Whether a default may read the table, so that the rows before its own must be written first.
  boolean seeEarlierRows() {
    return seeEarlierRows;
  }

  /// @throws SqlException 22P04 if the column has no default
  @Nullable Object next(int place) {
    ColumnDescriptor column = columns.get(place);
    DomainType domain = column.type().domain();
    if (column.defaultSql() == null && (domain == null || domain.defaultSql() == null)) {
      throw CopyLines.malformed("unexpected default marker in COPY data")
          .withDetail("Column \"" + column.name() + "\" has no default value.");
    }
    return values.get(place).evaluate(ONE_ROW, evaluation).get(0);
  }
}
