package io.massifdb.execution.operator.scan;

import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.operator.BatchBuilder;
import io.massifdb.execution.operator.OnDemandOperator;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.operator.WantedRowsOperator;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.PhysicalPlan;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Locks the rows that pass through it, and tests those again that have changed.
public final class LockRowsOperator implements OnDemandOperator {
  private final Operator input;
  private final List<SqlType> types;
  private final List<TableLocker> tables;
  private final Retester retester;

  public LockRowsOperator(
      PhysicalPlan.LockRows plan,
      Operator input,
      Retester retester,
      DataAccess data,
      EvaluationContext context) {
    this.input = new WantedRowsOperator(input);
    this.types = plan.types();
    this.retester = retester;
    this.tables = Each.map(plan.locked(), it -> new TableLocker(it, plan.retest(), data, context));
  }

  @Override
  public void open() {
    tables.forEach(TableLocker::open);
    input.open();
  }

  @Override
  public @Nullable Batch next(int wanted) {
    for (Batch batch = input.next(wanted); batch != null; batch = input.next(wanted)) {
      BitSet changed = new BitSet();
      Batch locked = batch;
      for (TableLocker table : tables) {
        locked = table.lock(locked, changed);
      }
      Batch passed = changed.isEmpty() ? locked : retested(locked, changed);
      if (passed.size() > 0) {
        return passed;
      }
    }
    return null;
  }

  private Batch retested(Batch batch, BitSet changed) {
    BatchBuilder passed = new BatchBuilder(types);
    for (int i = 0; i < batch.size(); i++) {
      @Nullable Object[] row = new @Nullable Object[types.size()];
      for (int column = 0; column < row.length; column++) {
        row[column] = batch.get(i, column);
      }
      if (changed.get(batch.row(i))) {
        retester.renew(row, newest(batch, i), passed);
      } else {
        passed.appendDatums(row);
      }
    }
    return passed.take();
  }

  private List<@Nullable Object[]> newest(Batch batch, int index) {
    List<@Nullable Object[]> rows = retester.outerRows(batch, index);
    tables.forEach(it -> it.renew(batch.row(index), rows));
    return rows;
  }

  @Override
  public void close() {
    try (retester) {
      input.close();
    }
  }
}
