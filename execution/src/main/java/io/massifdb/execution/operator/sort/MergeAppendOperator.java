package io.massifdb.execution.operator.sort;

import io.massifdb.execution.operator.BatchBuilder;
import io.massifdb.execution.operator.OnDemandOperator;
import io.massifdb.execution.operator.Operator;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.SortKey;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Merges inputs that are sorted alike. Among equal rows, those of an earlier input come first.
public final class MergeAppendOperator implements OnDemandOperator {
  /// A smaller first page would only cost further requests.
  private static final int PAGE_ROWS_MIN = 4;

  private final Supplier<List<Operator>> chosenInputs;
  private final List<SqlType> types;
  private final EvaluationContext context;
  private final PriorityQueue<Cursor> heads;

  /// Inputs whose batch is used up. They are refilled only when another row is wanted.
  private final Deque<Cursor> empty = new ArrayDeque<>();

  private List<Operator> inputs = List.of();

  /// @param chosenInputs is called at each `open`
  public MergeAppendOperator(
      Supplier<List<Operator>> chosenInputs,
      List<SqlType> types,
      List<SortKey> keys,
      EvaluationContext context) {
    this.chosenInputs = chosenInputs;
    this.types = types;
    this.context = context;
    RowOrder order = new RowOrder(keys);
    Comparator<Cursor> byRow =
        (a, b) -> order.compare(a.batch.columns(), a.row(), b.batch.columns(), b.row());
    this.heads = new PriorityQueue<>(byRow.thenComparingInt(it -> it.number));
  }

  @Override
  public void open() {
    inputs = chosenInputs.get();
    for (Operator input : inputs) {
      input.open();
      empty.add(new Cursor(empty.size()));
    }
  }

  @Override
  public @Nullable Batch next(int wanted) {
    BatchBuilder merged = new BatchBuilder(types);
    while (merged.size() < wanted && !merged.isFullOrLarge()) {
      refill(wanted);
      Cursor head = heads.poll();
      if (head == null) {
        break;
      }
      merged.append(head.batch.columns(), head.row());
      head.index++;
      (head.index < head.batch.size() ? heads : empty).add(head);
    }
    return merged.takeIfAny();
  }

  /// Each input is asked for twice its even share; scans enlarge their pages if that was too few.
  private void refill(int wanted) {
    for (Cursor cursor = empty.poll(); cursor != null; cursor = empty.poll()) {
      context.checkCancelled();
      long share = Math.max(PAGE_ROWS_MIN, 2L * wanted / inputs.size());
      Batch batch = inputs.get(cursor.number).next((int) Math.min(wanted, share));
      if (batch != null) {
        cursor.batch = batch;
        cursor.index = 0;
        heads.add(cursor);
      }
    }
  }

  @Override
  public void close() {
    heads.clear();
    empty.clear();
    inputs.forEach(Operator::close);
    inputs = List.of();
  }

  private static final class Cursor {
    final int number;
    Batch batch = new Batch(0);
    int index;

    Cursor(int number) {
      this.number = number;
    }

    int row() {
      return batch.row(index);
    }
  }
}
