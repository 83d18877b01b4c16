package io.massifdb.execution.operator;

import io.massifdb.expression.vector.Batch;
import org.jspecify.annotations.Nullable;

/// Cuts the batches of its input into rows, for an operator that works row by row.
public final class SingleRows implements OnDemandOperator {
  private final Operator input;
  private @Nullable Batch batch;
  private int next;
  private long delivered;

  public SingleRows(Operator input) {
    this.input = input;
  }

  public long delivered() {
    return delivered;
  }

  @Override
  public void open() {
    batch = null;
    delivered = 0;
    input.open();
  }

  @Override
  public @Nullable Batch next(int wanted) {
    if (batch == null || next == batch.size()) {
      batch = input.next(wanted);
      next = 0;
    }
    if (batch == null) {
      return null;
    }
    delivered++;
    int row = batch.row(next++);
    // The row is copied, since vectors of results are as long as those of the input.
    return batch.rowCount() == 1 ? batch : batch.select(new int[] {row}, 1).compact();
  }

  @Override
  public void close() {
    batch = null;
    input.close();
  }
}
