package io.massifdb.sqlengine.statement.copy;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.execution.BatchInserter;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.eval.CompiledExpression;
import io.massifdb.expression.eval.Evaluator;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// Implements the WHERE of COPY FROM. As in PostgreSQL, it sees a row with its defaults, before any
/// trigger or constraint of the table does. The completed row is what gets loaded, so each default
/// is computed once.
final class CopyFilter {
  private final List<ColumnDescriptor> columns;
  private final List<SqlType> givenTypes;
  private final List<SqlType> types;
  private final List<CompiledExpression> values;
  private final CompiledExpression condition;
  private final EvaluationContext evaluation;
  private final boolean seesEarlierRows;

  /// @param columns those of a completed row
  /// @param insert the plan of an INSERT whose parameters are the values of an input row
  /// @param condition the plan of a query whose parameters are the values of a completed row
  CopyFilter(
      List<ColumnDescriptor> columns,
      PlannedStatement insert,
      PlannedStatement condition,
      boolean readsTables,
      EvaluationContext evaluation) {
    BatchInserter inserter = new BatchInserter((PhysicalPlan.Mutation) insert.plan());
    this.columns = columns;
    this.givenTypes = insert.parameterTypes();
    this.types = Each.map(columns, it -> it.type().withoutModifiers());
    this.values = Each.map(columns, it -> Evaluator.compile(inserter.valueOf(it.id())));
    this.condition = Evaluator.compile(BatchInserter.overParameters(condition.plan()).getFirst());
    this.evaluation = evaluation;
    this.seesEarlierRows = readsTables || insert.writesRowByRow();
  }

  List<ColumnDescriptor> columns() {
    return columns;
  }

  /// Whether the condition or a default may read the table, so that the rows before must be written
  /// first.
  boolean seesEarlierRows() {
    return seesEarlierRows;
  }

  /// Returns the completed row, or null if the condition excludes it.
  ///
  /// @param locate adds the origin to an error, given the name of the column at fault if one is
  @Nullable List<@Nullable Object> apply(
      List<@Nullable Object> given,
      BiFunction<SqlException, @Nullable String, SqlException> locate) {
    Batch input = batch(givenTypes, given);
    List<@Nullable Object> row = new ArrayList<>(values.size());
    try {
      values.forEach(value -> row.add(value.evaluate(input, evaluation).get(0)));
      return Boolean.TRUE.equals(condition.evaluate(batch(types, row), evaluation).get(0))
          ? row
          : null;
    } catch (SqlException e) {
      throw locate.apply(e, row.size() < columns.size() ? columns.get(row.size()).name() : null);
    }
  }

  private static Batch batch(List<SqlType> types, List<@Nullable Object> row) {
    Vector[] vectors = Batch.vectors(types, 1);
    for (int i = 0; i < vectors.length; i++) {
      vectors[i].append(row.get(i));
    }
    return new Batch(1, vectors);
  }
}
