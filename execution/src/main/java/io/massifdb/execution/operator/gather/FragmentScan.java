package io.massifdb.execution.operator.gather;

import io.massifdb.execution.access.DataReads;
import io.massifdb.execution.access.Specs;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.operator.Operator;
import io.massifdb.expression.hashtable.KeyFilter;
import io.massifdb.expression.program.ScanOutput;
import io.massifdb.expression.program.ScanProgram;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.vector.Batch;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.planner.plan.Locking;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The scan at the bottom of a [Fragment]: a finished program over the spans of one flow.
final class FragmentScan implements Operator {
  private final ScanProgram program;
  private final KeySpans spans;
  private final boolean hasColumns;
  private final Fragment.@Nullable Counted counted;
  private final ExecutionContext context;
  private final List<ScanProgram.JoinKey> joinKeys = new ArrayList<>();
  private final Deque<Batch> batches = new ArrayDeque<>();
  private DataReads.@Nullable Chunks chunks;

  FragmentScan(
      ScanProgram program,
      KeySpans spans,
      boolean hasColumns,
      Fragment.@Nullable Counted counted,
      ExecutionContext context) {
    this.counted = counted;
    this.program = program;
    this.spans = spans;
    this.hasColumns = hasColumns;
    this.context = context;
  }

  @Override
  public void restrict(int column, KeyFilter keys) {
    if (program.projections().isEmpty()) {
      joinKeys.add(new ScanProgram.JoinKey(column, keys));
    } else if (program.projections().get(column) instanceof Expression.Column source) {
      joinKeys.add(new ScanProgram.JoinKey(source.index(), keys));
    }
  }

  @Override
  public void open() {
    chunks =
        context
            .data()
            .reads()
            .scan(Specs.scan(spans, false, program.joining(joinKeys).encode(), 0, Locking.NONE));
    joinKeys.clear();
  }

  @Override
  public @Nullable Batch next() {
    while (batches.isEmpty()) {
      context.evaluation().checkCancelled();
      DataReads.Chunk chunk = chunks == null ? null : chunks.next();
      if (chunk == null) {
        return null;
      }
      byte[] output = chunk.output();
      if (output != null && chunk.rows() > 0) {
        batches.addAll(ScanOutput.batches(output, program.outputTypes()));
      }
    }
    return hasColumns ? batches.removeFirst() : batches.removeFirst().withoutColumns();
  }

  @Override
  public void close() {
    batches.clear();
    if (chunks != null) {
      if (counted != null) {
        context.data().usage().read(counted.tableId(), counted.indexId(), 0, chunks.visited());
      }
      chunks.close();
      chunks = null;
    }
  }
}
