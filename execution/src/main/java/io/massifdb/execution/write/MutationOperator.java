package io.massifdb.execution.write;

import io.massifdb.execution.operator.Operator;

/// An operator that writes.
public interface MutationOperator extends Operator {
  long affectedRows();
}
