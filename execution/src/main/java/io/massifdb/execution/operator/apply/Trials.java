package io.massifdb.execution.operator.apply;

import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.operator.ScopedEvaluation;
import io.massifdb.execution.usage.TableUsage;
import io.massifdb.expression.SqlException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Makes trial runs of a subquery, on a copy and without side effects: a trial sends no request,
/// calls no volatile function and raises no error. A read that is not cached finds nothing and is
/// recorded for the next fetch.
final class Trials {
  /// A subquery that computes for longer gains little from saving a round trip.
  private static final int STEPS_MAX = 4096;

  /// A lower limit after a cache miss, because a recursion might never end on the false empty
  /// result.
  private static final int STEPS_AFTER_MISS_MAX = 32;

  enum Outcome {
    /// All its reads were cached, so its rows are the subquery's result.
    COMPLETE,
    /// It can be retried once the requested reads have been fetched.
    WANTS_READS,
    /// It gave up, so a real run is needed.
    ENDED
  }

  private final BatchedReads reads;
  private final ScopedEvaluation evaluation;
  private final BiFunction<DataAccess, ScopedEvaluation, Operator> copies;
  private final HeldUsage usage = new HeldUsage();
  private @Nullable Operator copy;
  private int steps;
  private long missesBefore;

  Trials(
      OuterRow outer,
      BatchedReads reads,
      BiFunction<DataAccess, ScopedEvaluation, Operator> copies) {
    this(outer, reads, copies, STEPS_AFTER_MISS_MAX);
  }

  Trials(
      ScopedEvaluation outer,
      BatchedReads reads,
      BiFunction<DataAccess, ScopedEvaluation, Operator> copies,
      int stepsAfterMissMax) {
    this.reads = reads;
    this.copies = copies;
    this.evaluation =
        new ScopedEvaluation(outer) {
          @Override
          public void beforeVolatileCall() {
            throw new TrialEnded();
          }

          @Override
          public void checkCancelled() {
            steps += reads.misses() == missesBefore ? 1 : STEPS_MAX / stepsAfterMissMax;
            if (steps > STEPS_MAX) {
              throw new TrialEnded();
            }
            super.checkCancelled();
          }
        };
  }

  /// @param run opens the operator, reads it and closes it; false if it gave up
  Outcome attempt(Predicate<Operator> run) {
    Operator operator =
        copy == null
            ? copies.apply(DataAccess.onlyReading(new TrialReads(reads), usage), evaluation)
            : copy;
    // Operators cannot be reopened after an exception.
    copy = null;
    steps = 0;
    usage.clear();
    missesBefore = reads.misses();
    boolean complete = false;
    try {
      complete = run.test(operator);
      copy = operator;
    } catch (TrialEnded _) {
      // The real run will do the work.
    } catch (SqlException failure) {
      // The real run will raise the error again, unless it concerns the transaction or the session.
      if (failure.state().code().startsWith("40") || failure.state().code().startsWith("57")) {
        throw failure;
      }
    }
    if (reads.misses() != missesBefore) {
      return Outcome.WANTS_READS;
    }
    return complete ? Outcome.COMPLETE : Outcome.ENDED;
  }

  /// The last trial takes the place of a real run, so its reads count in the statistics.
  void countReads() {
    usage.tell(reads.usage());
  }

  /// Buffers the read statistics of a trial. They count only if the trial replaces a real run.
  static final class HeldUsage implements TableUsage {
    private final List<Consumer<TableUsage>> held = new ArrayList<>();

    @Override
    public void read(long tableId, int indexId, long scans, long entries) {
      held.add(usage -> usage.read(tableId, indexId, scans, entries));
    }

    @Override
    public void fetched(long tableId, int indexId, long rows) {
      held.add(usage -> usage.fetched(tableId, indexId, rows));
    }

    void tell(TableUsage usage) {
      held.forEach(report -> report.accept(usage));
    }

    void clear() {
      held.clear();
    }
  }
}
