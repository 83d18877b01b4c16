package io.massifdb.execution.operator;

import io.massifdb.expression.vector.Batch;
import org.jspecify.annotations.Nullable;

/// Returns no more rows of its input than are wanted, for consumers that lock every row they
/// receive.
public final class WantedRowsOperator implements OnDemandOperator {
  private final Operator input;
  private @Nullable Batch rest;

  public WantedRowsOperator(Operator input) {
    this.input = input;
  }

  @Override
  public void open() {
    rest = null;
    input.open();
  }

  @Override
  public @Nullable Batch next(int wanted) {
    Batch batch = rest == null ? input.next(wanted) : rest;
    if (batch == null || batch.size() <= wanted) {
      rest = null;
      return batch;
    }
    rest = batch.part(wanted, batch.size());
    return batch.part(0, wanted);
  }

  @Override
  public void close() {
    rest = null;
    input.close();
  }
}
