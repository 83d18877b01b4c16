package io.massifdb.execution.operator.sort;

import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.memory.RowStore;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.spill.SpillFile;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A stable sort of any number of rows in bounded memory. Whenever the buffered rows exceed an
/// operator's memory, they are sorted and written to disk as a run. At the end the runs are merged
/// while they are read; if there are too many, they are first merged into longer ones.
public final class ExternalSort implements AutoCloseable {
  /// Each run being read takes about 200 KiB.
  private static final int FAN_IN_MAX = 64;

  private final List<SqlType> types;
  private final RowOrder rowOrder;
  private final ExecutionContext context;
  private final List<SpillFile> runs = new ArrayList<>();
  private RowStore store;
  private int[] order = new int[0];
  private int next;
  private int mergedRuns;
  private @Nullable RunMerge merge;
  private long spilledBytes;

  public ExternalSort(List<SqlType> types, RowOrder rowOrder, ExecutionContext context) {
    this.types = types;
    this.rowOrder = rowOrder;
    this.context = context;
    this.store = new RowStore(types, context.memory());
  }

  /// Takes all rows of the input; opens and closes it.
  public void drain(Operator input) {
    try (input) {
      input.open();
      for (Batch batch = input.next(); batch != null; batch = input.next()) {
        context.evaluation().checkCancelled();
        add(batch);
      }
    }
    finish();
  }

  public void add(Batch batch) {
    store.append(batch);
    if (store.heldBytes() > context.memory().operatorBytes()) {
      spill();
    }
  }

  /// Adds rows that are already sorted, and takes ownership of the file.
  public void addRun(SpillFile run) {
    runs.add(run);
    run.finish();
    // A table may have more ranges than a process may have open files.
    if (runs.size() - mergedRuns == FAN_IN_MAX) {
      mergeFrom(mergedRuns++);
    }
  }

  public void finish() {
    if (runs.isEmpty()) {
      order = SortOperator.order(store, rowOrder, context);
      return;
    }
    if (store.size() > 0) {
      spill();
    }
    store.close();
    while (runs.size() > FAN_IN_MAX) {
      mergeOnce();
    }
    merge = new RunMerge(runs, types, rowOrder);
  }

  private void spill() {
    int[] sorted = SortOperator.order(store, rowOrder, context);
    SpillFile run = context.spill().create(types);
    runs.add(run);
    for (int from = 0; from < sorted.length; ) {
      Batch batch = store.slice(sorted, from, sorted.length);
      run.append(batch);
      from += batch.size();
    }
    run.finish();
    spilledBytes += run.bytes();
    store.close();
    store = new RowStore(types, context.memory());
  }

  /// Merges only neighbouring runs, so that equal rows keep their order.
  private void mergeOnce() {
    for (int first = 0; first < runs.size(); first++) {
      mergeFrom(first);
    }
  }

  private void mergeFrom(int first) {
    SpillFile run = context.spill().create(types);
    runs.add(first, run);
    List<SpillFile> some = runs.subList(first + 1, Math.min(first + 1 + FAN_IN_MAX, runs.size()));
    RunMerge together = new RunMerge(some, types, rowOrder);
    for (Batch batch = together.next(); batch != null; batch = together.next()) {
      context.evaluation().checkCancelled();
      run.append(batch);
    }
    run.finish();
    spilledBytes += run.bytes();
    some.forEach(SpillFile::close);
    some.clear();
  }

  public @Nullable Batch next() {
    RunMerge merging = merge;
    if (merging != null) {
      return merging.next();
    }
    if (next >= order.length) {
      return null;
    }
    Batch batch = store.slice(order, next, order.length);
    next += batch.size();
    return batch;
  }

  public long spilledBytes() {
    return spilledBytes;
  }

  @Override
  public void close() {
    order = new int[0];
    merge = null;
    store.close();
    runs.forEach(SpillFile::close);
    runs.clear();
  }
}
