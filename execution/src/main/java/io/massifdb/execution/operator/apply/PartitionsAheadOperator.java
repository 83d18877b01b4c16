package io.massifdb.execution.operator.apply;

import com.google.common.collect.Lists;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.operator.OnDemandOperator;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.operator.ScopedEvaluation;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.PhysicalPlan;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Reads the beginnings of a table's partitions together, where each would otherwise cost a round
/// trip to another region. [Trials] find those reads, as they do for a subquery (ADR 0064).
public final class PartitionsAheadOperator implements OnDemandOperator {
  /// One round for the entries of an index, and one for their rows.
  private static final int ROUNDS_MAX = 2;

  /// A trial passes all partitions although their reads are missing.
  private static final int STEPS_AFTER_MISS_MAX = 1024;

  private final PhysicalPlan.Append plan;
  private final Operator partitions;
  private final BatchedReads reads;
  private final Trials trials;
  private boolean begun;

  /// Whether the first partition is read alone, because it may have all the wanted rows.
  private boolean firstIsAlone;

  /// Creates the operator of the partitions for a trial.
  @FunctionalInterface
  public interface Copies {
    Operator create(DataAccess data, ScopedEvaluation scope, UnaryOperator<List<Operator>> edit);
  }

  /// @param partitions creates an operator that reads from `data`, given a function that edits the
  ///   list of its inputs
  /// @param data from [BatchedReads#over], outside any subquery
  /// @param copies creates further operators like `partitions`
  public PartitionsAheadOperator(
      PhysicalPlan.Append plan,
      Function<UnaryOperator<List<Operator>>, Operator> partitions,
      DataAccess data,
      ScopedEvaluation evaluation,
      Copies copies) {
    this.plan = plan;
    this.partitions = partitions.apply(this::withReadOfOthers);
    this.reads = (BatchedReads) data.reads();
    this.trials =
        new Trials(
            evaluation,
            reads,
            (trialData, scope) -> copies.create(trialData, scope, this::unread),
            STEPS_AFTER_MISS_MAX);
  }

  @Override
  public void open() {
    begun = false;
    partitions.open();
  }

  @Override
  public @Nullable Batch next(int wanted) {
    if (!begun) {
      begun = true;
      firstIsAlone = wanted != ALL && plan.mergeKeys().isEmpty();
      if (!firstIsAlone) {
        readAhead(wanted);
      }
    }
    return partitions.next(wanted);
  }

  private List<Operator> unread(List<Operator> all) {
    return firstIsAlone ? all.subList(1, all.size()) : all;
  }

  /// The list stays lazy, since a partition's operator is created on first use.
  private List<Operator> withReadOfOthers(List<Operator> all) {
    if (all.size() < 3 || !plan.mergeKeys().isEmpty()) {
      return all;
    }
    return Lists.transform(
        IntStream.rangeClosed(0, all.size()).boxed().toList(),
        i -> i == 1 ? new ReadOfOthers() : all.get(Math.max(0, i - 1)));
  }

  /// Follows the first partition, and has no rows. If it is reached, that partition had too few.
  private final class ReadOfOthers implements Operator {
    @Override
    public void open() {}

    @Override
    public @Nullable Batch next() {
      return next(ALL);
    }

    @Override
    public @Nullable Batch next(int wanted) {
      if (firstIsAlone) {
        readAhead(wanted);
      }
      return null;
    }

    @Override
    public void close() {}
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
