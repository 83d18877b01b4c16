package io.massifdb.execution.flow.worker;

import io.massifdb.execution.flow.Inflow;
import io.massifdb.execution.operator.Operator;
import io.massifdb.expression.codec.BatchCodec;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// One partition of a shuffle, from all flows that feed it, in no order. It can be read once.
final class ShuffleInput implements Operator {
  private final Supplier<Inflow> start;
  private final List<SqlType> types;
  private final Deque<byte[]> batches = new ArrayDeque<>();
  private @Nullable Inflow inflow;

  ShuffleInput(Supplier<Inflow> start, List<SqlType> types) {
    this.start = start;
    this.types = types;
  }

  @Override
  public void open() {
    inflow = start.get();
  }

  @Override
  public @Nullable Batch next() {
    while (batches.isEmpty()) {
      Inflow.Arrival arrival = inflow == null ? null : inflow.next();
      if (arrival == null) {
        return null;
      }
      batches.addAll(arrival.frame().batches());
    }
    return BatchCodec.decode(batches.removeFirst(), types);
  }

  @Override
  public void close() {
    batches.clear();
    inflow = null;
  }
}
