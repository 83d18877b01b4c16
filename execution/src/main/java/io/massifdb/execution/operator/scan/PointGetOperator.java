package io.massifdb.execution.operator.scan;

import static java.util.Objects.requireNonNull;

import io.massifdb.execution.DataAccess;
import io.massifdb.execution.operator.Operator;
import io.massifdb.expression.Expression;
import io.massifdb.expression.eval.EvaluationContext;
import io.massifdb.expression.vector.Batch;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.Locking;
import io.massifdb.planner.plan.PhysicalPlan.PointGet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Fetches rows by their full key.
public final class PointGetOperator implements Operator {
  private final PointGet plan;
  private final int batchRows;
  private final DataAccess data;
  private final EvaluationContext context;
  private final EntryProgram entries;
  private List<Key> keys = List.of();
  private int next;

  public PointGetOperator(
      PointGet plan, int batchRows, DataAccess data, EvaluationContext context) {
    this.batchRows = batchRows;
    this.plan = plan;
    this.data = data;
    this.context = context;
    this.entries =
        new EntryProgram(plan.index(), plan.sources(), plan.filter(), plan.projections());
  }

  @Override
  public void open() {
    keys = new SpanEncoder(plan.index(), context).keys(plan.spans());
    next = 0;
  }

  @Override
  public @Nullable Batch next() {
    return next(ALL);
  }

  @Override
  public @Nullable Batch next(int wanted) {
    while (next < keys.size()) {
      int end =
          Math.min(keys.size(), next + Math.min(plan.locking().locks() ? wanted : ALL, batchRows));
      List<Key> chunk = keys.subList(next, end);
      next = end;
      Batch batch = fetch(testsBeforeLocking() ? matching(chunk) : chunk);
      if (batch.size() > 0) {
        return batch;
      }
    }
    return null;
  }

  /// At READ COMMITTED a row that does not match in the snapshot is neither awaited nor locked.
  private boolean testsBeforeLocking() {
    Expression filter = plan.filter();
    return plan.locking().locks()
        && data.isReadCommitted()
        && filter != null
        && !ExpressionTree.isVolatile(filter);
  }

  private List<Key> matching(List<Key> chunk) {
    List<Key> present = new ArrayList<>(chunk.size());
    List<byte[]> rows = present(chunk, data.getAll(chunk, Locking.NONE), present);
    Batch passed =
        new EntryProgram(plan.index(), plan.sources(), plan.filter(), List.of())
            .run(present, rows, context);
    return IntStream.range(0, passed.size()).mapToObj(i -> present.get(passed.row(i))).toList();
  }

  private List<byte @Nullable []> read(List<Key> chunk) {

    ColumnsRead columns = new ColumnsRead(plan.index().valueLayout(), plan.sources());
    if (plan.locking().equals(Locking.NONE) && !columns.areAll()) {
      return data.getPart(chunk, columns);
    }
    return chunk.size() == 1
        ? Collections.singletonList(data.get(chunk.getFirst(), plan.locking()))
        : data.getAll(chunk, plan.locking());
  }

  /// Returns the values that exist, and adds their keys to `present`.
  private static List<byte[]> present(
      List<Key> chunk, List<byte @Nullable []> values, List<Key> present) {
    List<byte[]> rows = new ArrayList<>(chunk.size());
    for (int i = 0; i < chunk.size(); i++) {
      byte[] value = values.get(i);
      if (value != null) {
        present.add(chunk.get(i));
        rows.add(value);
      }
    }
    return rows;
  }

  /// As [#present]. A row whose key has changed matches only if the new key is wanted too.
  private List<byte[]> lock(List<Key> chunk, List<Key> present) {
    List<@Nullable KeyValue> locked = data.followRows(chunk, plan.locking(), /* searched= */ false);
    List<byte[]> rows = new ArrayList<>(chunk.size());
    for (int i = 0; i < chunk.size(); i++) {
      KeyValue row = locked.get(i);
      if (row != null && (row.key().equals(chunk.get(i)) || keys.contains(row.key()))) {
        present.add(row.key());
        rows.add(requireNonNull(row.value()));
      }
    }
    return rows;
  }

  private Batch fetch(List<Key> chunk) {
    List<Key> present = new ArrayList<>(chunk.size());
    List<byte[]> rows =
        plan.locking().locks() ? lock(chunk, present) : present(chunk, read(chunk), present);
    data.usage().read(plan.index().tableId(), plan.index().indexId(), chunk.size(), rows.size());
    Batch passed = entries.run(present, rows, context);
    return plan.columns().isEmpty() ? passed.withoutColumns() : passed;
  }

  @Override
  public void close() {
    keys = List.of();
  }
}
