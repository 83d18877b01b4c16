package io.massifdb.execution.operator;

import io.massifdb.expression.vector.Batch;
import org.jspecify.annotations.Nullable;

/// An operator that does less work if its caller wants few rows.
public interface OnDemandOperator extends Operator {
  @Override
  default @Nullable Batch next() {
    return next(ALL);
  }

  @Override
  @Nullable Batch next(int wanted);
}
