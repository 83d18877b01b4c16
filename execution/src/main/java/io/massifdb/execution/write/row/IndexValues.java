package io.massifdb.execution.write.row;

import io.massifdb.catalog.layout.IndexExpression;
import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.eval.CompiledExpression;
import io.massifdb.expression.eval.Evaluator;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.planner.plan.ExpressionTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Computes the expressions and predicates of indexes into their hidden columns of table rows.
/// Predicates come first, and an expression is computed only for the rows that one of its indexes
/// includes.
public final class IndexValues {
  /// The SQLSTATE classes of errors that concern the transaction or the server, not a row.
  private static final Set<String> NOT_OF_A_ROW =
      Set.of("08", "25", "40", "53", "55", "57", "58", "XX");

  private final TableLayout table;
  private final EvaluationContext context;
  private final List<Step> steps = new ArrayList<>();

  /// @param guarded gives NULL for a row outside the predicates
  /// @param ofStored the same for stored rows; see [VerifiedRemovals#probesExcludedRows]
  /// @param inputs the ordinals that it reads
  private record Step(
      IndexExpression expression,
      CompiledExpression guarded,
      CompiledExpression ofStored,
      Set<Integer> inputs,
      boolean predicate) {}

  /// Computes the values for all secondary indexes.
  public IndexValues(TableLayout table, EvaluationContext context) {
    this(table, table.secondaries(), table.expressions(), context);
  }

  public IndexValues(TableLayout table, List<IndexLayout> indexes, EvaluationContext context) {
    this(
        table,
        indexes,
        Each.filter(
            table.expressions(), it -> Each.any(indexes, index -> index.dependsOn(it.ordinal()))),
        context);
    if (table.expressions().isEmpty() && Each.any(indexes, table::hasVirtualColumns)) {
      throw new AssertionError("the index expressions of " + table.name() + " are not bound");
    }
  }

  private IndexValues(
      TableLayout table,
      List<IndexLayout> indexes,
      List<IndexExpression> expressions,
      EvaluationContext context) {
    this.table = table;
    this.context = context;
    for (IndexExpression expression : expressions) {
      List<IndexLayout> keyed = Each.filter(indexes, it -> it.hasKeyFrom(expression.ordinal()));
      boolean predicate = Each.any(indexes, it -> it.condition() == expression.ordinal());
      Expression value = expression.value();
      if (!predicate) {
        value = within(keyed, value);
      } else if (keyed.isEmpty()) {
        value = asFilter(value);
      }
      Set<Integer> inputs = ExpressionTree.columns(value);
      ExpressionTree.addColumns(expression.value(), inputs);
      CompiledExpression guarded = Evaluator.compile(value);
      CompiledExpression ofStored =
          Each.any(keyed, it -> VerifiedRemovals.probesExcludedRows(table, it))
              ? Evaluator.compile(expression.value())
              : guarded;
      steps.add(
          predicate ? 0 : steps.size(), new Step(expression, guarded, ofStored, inputs, predicate));
    }
  }

  private static Expression within(List<IndexLayout> indexes, Expression value) {
    if (indexes.isEmpty()) {
      return new Expression.Constant(null, value.type());
    }
    if (Each.any(indexes, index -> index.condition() < 0)) {
      return value;
    }
    List<Expression> included =
        Each.map(indexes, index -> new Expression.Column(index.condition(), SqlType.BOOLEAN));
    return when(included.size() == 1 ? included.getFirst() : new Expression.Or(included), value);
  }

  /// Unlike AND, a filter also stops at an operand that is NULL.
  private static Expression asFilter(Expression predicate) {
    return ExpressionTree.conjuncts(predicate).stream().reduce(IndexValues::when).orElse(predicate);
  }

  private static Expression when(Expression condition, Expression value) {
    return new Expression.CaseWhen(
        List.of(new Expression.When(condition, value)), null, value.type());
  }

  /// Fills in the hidden columns of rows that are about to get index entries.
  public Batch ofNew(Batch rows) {
    return complete(rows, false);
  }

  /// Like [#ofNew(Batch)], for one row in place.
  public void ofNew(@Nullable Object[] row) {
    complete(row, false);
  }

  /// Fills in the hidden columns of stored rows, so that their entries can be found. An expression
  /// that now fails must not prevent deleting a row, so it yields NULL, and a predicate yields
  /// true.
  ///
  /// @param rows each starts with a table row
  public Batch ofStored(Batch rows) {
    return complete(rows, true);
  }

  /// Like [#ofStored(Batch)], for one row in place.
  public void ofStored(@Nullable Object[] row) {
    complete(row, true);
  }

  private Batch complete(Batch rows, boolean stored) {
    if (steps.isEmpty() || rows.size() == 0) {
      return rows;
    }
    Vector[] columns = rows.columns().clone();
    Batch completed = new Batch(rows.rowCount(), columns, rows.selection(), rows.size());
    for (Step step : steps) {
      if (!(stored && step.expression.inOldRows())) {
        columns[step.expression.ordinal()] = compute(step, completed, stored);
      }
    }
    return completed;
  }

  private void complete(@Nullable Object[] row, boolean stored) {
    for (Step step : steps) {
      if (!(stored && step.expression.inOldRows())) {
        Vector[] inputs = new Vector[table.columns().size()];
        for (int ordinal : step.inputs) {
          inputs[ordinal] = Vector.create(table.columns().get(ordinal).type(), 1);
          inputs[ordinal].append(row[ordinal]);
        }
        row[step.expression.ordinal()] = compute(step, new Batch(1, inputs), stored).get(0);
      }
    }
  }

  private Vector compute(Step step, Batch rows, boolean stored) {
    if (stored) {
      return evaluateOr(step.ofStored, rows, _ -> step.predicate ? true : null);
    }
    if (step.expression.forAllRows()) {
      return evaluateOr(
          Evaluator.compile(step.expression.value()),
          rows,
          row -> step.guarded.evaluate(row, context).get(row.row(0)));
    }
    return step.guarded.evaluate(rows, context);
  }

  /// @param fallback gives the value of a single row for which the expression fails
  private Vector evaluateOr(
      CompiledExpression expression, Batch rows, Function<Batch, @Nullable Object> fallback) {
    Vector all = attempt(expression, rows);
    if (all != null) {
      return all;
    }
    Vector values = Vector.create(expression.type(), rows.rowCount());
    values.resize(rows.rowCount());
    for (int i = 0; i < rows.size(); i++) {
      int row = rows.row(i);
      Batch single = rows.select(new int[] {row}, 1);
      Vector value = attempt(expression, single);
      values.set(row, value == null ? fallback.apply(single) : value.get(row));
    }
    return values;
  }

  private @Nullable Vector attempt(CompiledExpression expression, Batch rows) {
    try {
      return expression.evaluate(rows, context);
    } catch (SqlException e) {
      if (NOT_OF_A_ROW.contains(e.state().code().substring(0, 2))) {
        throw e;
      }
      return null;
    }
  }
}
