package io.massifdb.execution.flow;

import io.massifdb.execution.memory.MemoryBudget;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.admission.Priority;
import java.time.Duration;

/// What a gateway says to a flow.
record FlowRequest(Id flow, Action action) {
  /// Unique in the cluster and for ever, as transactions are.
  record Id(TransactionId transaction, long number) {}

  sealed interface Action {}

  /// Starts it.
  ///
  /// @param creditBytes it stops when so many wait to be pulled
  /// @param operatorBytes with `limitBytes` its [MemoryBudget]

  record Open(
      Timestamp snapshot,
      byte[] fragment,
      KeySpans spans,
      int creditBytes,
      long operatorBytes,
      long limitBytes,
      boolean measured,
      Duration lockTimeout,
      Priority priority)
      implements Action {}

  /// Asks for the [FlowFrame] of this number, from 0 on; taking it gives the credit back.
  record Pull(int frame) implements Action {}

  /// Its turn will come.
  record Keep() implements Action {}

  /// Nobody wants more.
  record Close() implements Action {}
}
