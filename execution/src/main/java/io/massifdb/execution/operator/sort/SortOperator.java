package io.massifdb.execution.operator.sort;

import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.memory.RowStore;
import io.massifdb.execution.operator.Operator;
import io.massifdb.expression.hashtable.KeyFilter;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.PhysicalPlan.Sort;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Sorts all rows, on disk when they are many; rows with equal keys keep their order.
public final class SortOperator implements Operator {
  /// The average number of comparisons between checks for cancellation.
  private static final int COMPARISONS_PER_CHECK = 1024;

  private final Sort plan;
  private final Operator input;
  private final ExecutionContext context;
  private @Nullable ExternalSort sort;

  public SortOperator(Sort plan, Operator input, ExecutionContext context) {
    this.plan = plan;
    this.input = input;
    this.context = context;
  }

  @Override
  public void restrict(int column, KeyFilter keys) {
    input.restrict(column, keys);
  }

  @Override
  public void open() {
    ExternalSort sorting = new ExternalSort(plan.types(), new RowOrder(plan.keys()), context);
    sort = sorting;
    sorting.drain(input);
    context.noteSpill(plan, sorting.spilledBytes());
  }

  /// Returns the store's row numbers in sorted order.
  public static int[] order(RowStore rows, RowOrder rowOrder, ExecutionContext context) {
    long[] heads = rowOrder.heads(rows.columns(), rows.size());
    // The numbers, the merge's copy of them, and the heads.
    long bytes = (rows.size() + (long) heads.length) * 8;
    context.memory().reserve(bytes);
    int[] numbers = new int[rows.size()];
    Arrays.setAll(numbers, i -> i);
    IntSort.sort(
        numbers,
        (a, b) -> {
          if ((a + b) % COMPARISONS_PER_CHECK == 0) {
            context.evaluation().checkCancelled();
          }
          return heads.length > 0 && heads[a] != heads[b]
              ? Long.compareUnsigned(heads[a], heads[b])
              : rowOrder.compare(rows.columns(), a, rows.columns(), b);
        });
    context.memory().release(bytes);
    return numbers;
  }

  @Override
  public @Nullable Batch next() {
    ExternalSort sorted = sort;
    return sorted == null ? null : sorted.next();
  }

  @Override
  public void close() {
    if (sort != null) {
      sort.close();
      sort = null;
    }
  }
}
