package io.massifdb.execution.operator.apply;

import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.operator.ScopedEvaluation;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.PhysicalPlan;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// Reads the beginnings of a table's partitions together, where each would otherwise cost a round
/// trip to another region. [Trials] find those reads, as they do for a subquery (ADR 0064).
public final class PartitionsAheadOperator implements Operator {
  /// One round for the entries of an index, and one for their rows.
  private static final int ROUNDS_MAX = 2;

  /// A trial passes all partitions although their reads are missing.
  private static final int STEPS_AFTER_MISS_MAX = 1024;

  private final PhysicalPlan.Append plan;
  private final Operator partitions;
  private final BatchedReads reads;
  private final Trials trials;
  private boolean begun;

  /// @param partitions reads from `data`
  /// @param data from [BatchedReads#over], outside any subquery
  /// @param copies creates further operators like `partitions`
  public PartitionsAheadOperator(
      PhysicalPlan.Append plan,
      Operator partitions,
      DataAccess data,
      ScopedEvaluation evaluation,
      BiFunction<DataAccess, ScopedEvaluation, Operator> copies) {
    this.plan = plan;
    this.partitions = partitions;
    this.reads = (BatchedReads) data;
    this.trials = new Trials(evaluation, reads, copies, STEPS_AFTER_MISS_MAX);
  }

  @Override
  public void open() {
    begun = false;
    partitions.open();
  }

  @Override
  public @Nullable Batch next() {
    return next(ALL);
  }

  @Override
  public @Nullable Batch next(int wanted) {
    // Under a limit, the later partitions may never be needed, unless they are merged.
    if (!begun && (wanted == ALL || !plan.mergeKeys().isEmpty())) {
      readAhead(wanted);
    }
    begun = true;
    return partitions.next(wanted);
  }

  private void readAhead(int wanted) {
    for (int round = 0; round < ROUNDS_MAX; round++) {
      long before = reads.misses();
      var _ = trials.attempt(copy -> run(copy, wanted));
      // A single read is better sent as usual, which may save it a call to the oracle.
      if (reads.misses() - before < 2 || !reads.fetch()) {
        return;
      }
    }
  }

  private static boolean run(Operator copy, int wanted) {
    try (copy) {
      copy.open();
      Batch rows = copy.next(wanted);
      while (rows != null && wanted == ALL) {
        rows = copy.next(wanted);
      }
      return true;
    }
  }

  @Override
  public void close() {
    partitions.close();
    reads.clear();
  }
}
