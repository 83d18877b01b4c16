package io.massifdb.execution.operator.scan;

import io.massifdb.execution.operator.BatchBuilder;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.operator.ScopedEvaluation;
import io.massifdb.execution.operator.cte.WithCtesOperator;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.Retest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Re-evaluates a statement's conditions on rows that changed before they were locked. Most
/// statements never need it, so its operators are created on demand.
public final class Retester implements AutoCloseable {
  private final Retest plan;
  private final ScopedEvaluation scope;
  private final Supplier<WithCtesOperator> maker;
  private @Nullable WithCtesOperator query;

  public Retester(Retest plan, ScopedEvaluation scope, Supplier<WithCtesOperator> maker) {
    this.plan = plan;
    this.scope = scope;
    this.maker = maker;
  }

  /// The outer rows of a candidate as the snapshot has them.
  List<@Nullable Object[]> outerRows(Batch batch, int row) {
    List<@Nullable Object[]> rows = new ArrayList<>();
    for (Retest.OuterRow outer : plan.outerRows()) {
      List<Integer> places = outer.places();
      @Nullable Object[] values = new @Nullable Object[places.size() + 1];
      for (int i = 0; i < places.size(); i++) {
        values[i] = places.get(i) < 0 ? null : batch.get(row, places.get(i));
      }
      rows.add(values);
    }
    return rows;
  }

  /// Appends the row with its new values, if it still qualifies. A pair in the full join of a MERGE
  /// becomes two rows if it no longer matches.
  void renew(@Nullable Object[] row, List<@Nullable Object[]> outerRows, BatchBuilder passed) {
    scope.checkCancelled();
    for (int i = 0; i < outerRows.size(); i++) {
      scope.setRow(plan.outerRows().get(i).id(), outerRows.get(i));
    }
    if (query == null) {
      query = maker.get();
    }
    try (Operator run = query.body()) {
      run.open();
      for (Batch found = run.next(); found != null; found = run.next()) {
        for (int at = 0; at < found.size(); at++) {
          for (int i = 0; i < plan.places().size(); i++) {
            row[plan.places().get(i)] = found.get(at, i);
          }
          passed.appendDatums(row);
        }
      }
    }
  }

  @Override
  public void close() {
    if (query != null) {
      query.close();
    }
  }
}
