package io.massifdb.execution.operator.sort;

import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.memory.RowStore;
import io.massifdb.execution.operator.Expressions;
import io.massifdb.execution.operator.Operator;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.PhysicalPlan.TopN;
import io.massifdb.planner.plan.SortKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Keeps the first `offset + limit` rows of an order: whenever it holds twice as many, it sorts
/// them and drops the rest. From then on it copies only rows that precede the last one it kept. If
/// even those do not fit in memory, it falls back to an external sort.
public final class TopNOperator implements Operator {
  private static final int SORTED_ROWS_MIN = 256;

  private final TopN plan;
  private final List<SortKey> keys;
  private final Operator input;
  private final ExecutionContext context;
  private @Nullable RowStore store;
  private int[] order = new int[0];
  private int next;
  private int end;
  private @Nullable ExternalSort overflow;
  private long toSkip;
  private long toDeliver;

  public TopNOperator(TopN plan, Operator input, ExecutionContext context) {
    this.plan = plan;
    this.keys = plan.keys();
    this.input = input;
    this.context = context;
  }

  @Override
  public void open() {
    long offset =
        Math.max(
            0,
            Expressions.count(
                plan.offset(),
                SqlState.INVALID_ROW_COUNT_IN_OFFSET_CLAUSE,
                "OFFSET",
                context.evaluation()));
    long limit =
        Expressions.count(
            plan.limit(),
            SqlState.INVALID_ROW_COUNT_IN_LIMIT_CLAUSE,
            "LIMIT",
            context.evaluation());
    long wanted = limit < 0 || offset + limit < 0 ? Long.MAX_VALUE : offset + limit;
    RowStore rows = collect(wanted);
    store = rows;
    if (overflow != null) {
      overflow.finish();
      context.noteSpill(plan, overflow.spilledBytes());
      toSkip = offset;
      toDeliver = wanted - offset;
      return;
    }
    order = SortOperator.order(rows, new RowOrder(keys), context);
    next = (int) Math.min(offset, order.length);
    end = (int) Math.min(order.length, wanted);
  }

  private RowStore collect(long wanted) {
    RowStore rows = new RowStore(plan.types(), context.memory());
    if (wanted == 0) {
      return rows;
    }
    long threshold =
        wanted > Integer.MAX_VALUE / 2 ? Long.MAX_VALUE : Math.max(wanted * 2, SORTED_ROWS_MIN);
    boolean isBounded = false;
    try (input) {
      input.open();
      for (Batch batch = input.next(); batch != null; batch = input.next()) {
        context.evaluation().checkCancelled();
        if (overflow != null) {
          overflow.add(batch);
          continue;
        }
        rows.append(isBounded ? preceding(batch, rows, (int) wanted - 1) : batch);
        if (rows.size() >= threshold || (isFull(rows) && rows.size() / 2 >= wanted)) {
          rows = shrink(rows, (int) wanted);
          isBounded = true;
        } else if (isFull(rows)) {
          overflow = new ExternalSort(plan.types(), new RowOrder(keys), context);
          rows.close();
          overflow.add(rows.batch());
          rows.discard();
        }
      }
      return rows;
    } catch (RuntimeException | Error failure) {
      rows.close();
      throw failure;
    }
  }

  /// The rows of the batch that sort before a stored row.
  private Batch preceding(Batch batch, RowStore rows, int bound) {
    RowOrder rowOrder = new RowOrder(keys);
    int[] selection = new int[batch.size()];
    int count = 0;
    for (int i = 0; i < batch.size(); i++) {
      if (rowOrder.compare(batch.columns(), batch.row(i), rows.columns(), bound) < 0) {
        selection[count++] = batch.row(i);
      }
    }
    return batch.select(selection, count);
  }

  private boolean isFull(RowStore rows) {
    return rows.heldBytes() > context.memory().operatorBytes();
  }

  private @Nullable Batch nextOf(ExternalSort sorted) {
    for (Batch batch = sorted.next(); batch != null && toDeliver > 0; batch = sorted.next()) {
      context.evaluation().checkCancelled();
      int from = (int) Math.min(toSkip, batch.size());
      int count = (int) Math.min(toDeliver, batch.size() - from);
      toSkip -= from;
      toDeliver -= count;
      if (count > 0) {
        return batch.part(from, from + count);
      }
    }
    return null;
  }

  private RowStore shrink(RowStore rows, int wanted) {
    int[] sorted = SortOperator.order(rows, new RowOrder(keys), context);
    RowStore kept = new RowStore(plan.types(), context.memory());
    for (int i = 0; i < wanted && i < sorted.length; i++) {
      kept.append(rows.columns(), sorted[i]);
    }
    rows.close();
    return kept;
  }

  @Override
  public @Nullable Batch next() {
    if (overflow != null) {
      return nextOf(overflow);
    }
    RowStore rows = store;
    if (rows == null || next >= end) {
      return null;
    }
    Batch batch = rows.slice(order, next, end);
    next += batch.size();
    return batch;
  }

  @Override
  public void close() {
    if (overflow != null) {
      overflow.close();
      overflow = null;
    }
    if (store != null) {
      store.close();
      store = null;
    }
  }
}
