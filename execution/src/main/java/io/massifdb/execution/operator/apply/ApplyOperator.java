package io.massifdb.execution.operator.apply;

import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.operator.BatchBuilder;
import io.massifdb.execution.operator.OnDemandOperator;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.operator.ScopedEvaluation;
import io.massifdb.execution.operator.apply.SubQueryResultCache.Result;
import io.massifdb.execution.operator.join.InputGroups;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.planner.plan.JoinKind;
import io.massifdb.planner.plan.PhysicalPlan.Apply;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// Runs the right plan for each left row, in order and only as far as rows are wanted (ADR 0064).
///
/// To batch reads, it first runs [Trials] for a group of rows, fetches everything they would read
/// in one round, and repeats until nothing is missing. A row needs no real run if its trial
/// completed or an earlier row had the same values. Errors and volatile calls happen only in real
/// runs, exactly as without batching.
public final class ApplyOperator implements OnDemandOperator {
  private static final int FIRST_GROUP_ROWS = 16;

  /// Limits the rounds, because each one restarts a row's trial from the beginning.
  private static final int ROUNDS_MAX = 8;

  private final Apply plan;
  private final InputGroups left;
  private final Operator right;
  private final OuterRow outer;
  private final ExecutionContext context;
  private final SubQueryResultCache known;
  private final List<SqlType> types;
  private final Vector[] noRight;

  /// Null inside another trial, which collects these reads itself, and if the right plan reads no
  /// table.
  private final @Nullable BatchedReads reads;

  private final @Nullable Trials trials;

  private Batch rows = new Batch(0);

  /// The columns of [#rows] as the joined rows get them.
  private Vector[] shown = {};

  private int next;

  /// The results of the rows from `groupStart` to `groupEnd`, as far as trials have found them.
  private @Nullable Result[] group = new Result[0];

  private int groupStart;
  private int groupEnd;
  private int groupRows = FIRST_GROUP_ROWS;

  /// How many rows run without trials after batching has not paid off. It grows each time.
  private long pauseRows = FIRST_GROUP_ROWS;

  private long pausedRows;

  private @Nullable Run run;

  /// How many rows the right plan is asked for at a time; fixed for a group.
  private int rightRows = ALL;

  /// @param right reads from `data` and `outer`
  /// @param data from [BatchedReads#over]
  /// @param copies creates further operators for the right plan
  public ApplyOperator(
      Apply plan,
      Operator left,
      Operator right,
      OuterRow outer,
      DataAccess data,
      BiFunction<DataAccess, ScopedEvaluation, Operator> copies,
      ExecutionContext context) {
    this.plan = plan;
    this.left = new InputGroups(left, plan.left().types());
    this.right = right;
    this.outer = outer;
    this.context = context;
    this.known = new SubQueryResultCache(plan.right().types(), BatchedReads.bytesMax(context));
    this.types = new ArrayList<>(plan.left().types());
    if (plan.kind().outputsBothSides()) {
      types.addAll(plan.right().types());
    }
    this.noRight = Batch.vectors(plan.right().types(), 0);
    boolean batches = plan.right().isReadOnly() && plan.right().usesTables();
    this.reads = batches && data.reads() instanceof BatchedReads batched ? batched : null;
    this.trials = reads == null ? null : new Trials(outer, reads, copies);
  }

  @Override
  public void open() {
    forget();
    left.open();
  }

  @Override
  public @Nullable Batch next(int wanted) {
    BatchBuilder builder = new BatchBuilder(types);
    int enough = context.isRowByRow(plan) ? 1 : Math.max(1, wanted);
    while (!builder.isFull() && builder.size() < enough && (run != null || hasLeftRow(wanted))) {
      outer.checkCancelled();
      if (run != null) {
        advance(run, builder);
        continue;
      }
      if (next == groupEnd) {
        rightRows = wanted;
        beginGroup();
      }
      join(next++, builder);
    }
    return builder.takeIfAny();
  }

  private boolean hasLeftRow(int wanted) {
    if (next == rows.size()) {
      Batch batch =
          left.next(
              trials == null || context.isRowByRow(plan.left()) ? 1 : Math.min(groupRows, wanted),
              wanted);
      rows = batch == null ? new Batch(0) : batch;
      shown = batch == null ? rows.columns() : withoutUnread(batch);
      next = 0;
      groupEnd = 0;
    }
    return next < rows.size();
  }

  private Vector[] withoutUnread(Batch batch) {
    Vector[] columns = batch.columns().clone();
    for (int column : plan.unread()) {
      Vector nulls = Vector.create(types.get(column), batch.rowCount());
      nulls.appendNull();
      nulls.resize(batch.rowCount());
      nulls.spreadFirst();
      columns[column] = nulls;
    }
    return columns;
  }

  private void beginGroup() {
    known.makeRoom();
    groupStart = next;
    groupEnd = Math.min(rows.size(), next + groupRows);
    group = new Result[groupEnd - groupStart];
    if (pausedRows > 0) {
      pausedRows -= group.length;
    } else if (reads != null && trials != null && group.length > 1) {
      adapt(tryGroup(reads, trials));
    }
  }

  /// Returns false if the group's reads were too many or too long.
  private boolean tryGroup(BatchedReads reads, Trials trials) {
    reads.makeRoom();
    BitSet open = new BitSet();
    open.set(0, group.length);
    for (int round = 0; round < ROUNDS_MAX; round++) {
      for (int i = open.nextSetBit(0); i >= 0; i = open.nextSetBit(i + 1)) {
        outer.checkCancelled();
        open.set(i, wantsReads(trials, i));
      }
      if (open.isEmpty()) {
        return true;
      }
      if (!reads.fetch()) {
        return false;
      }
    }
    return true;
  }

  private boolean wantsReads(Trials trials, int member) {
    outer.moveTo(rows, groupStart + member);
    group[member] = known.find(outer);
    if (group[member] != null) {
      return false;
    }
    int start = known.size();
    Trials.Outcome outcome = trials.attempt(this::collect);
    // EXPLAIN ANALYZE counts the rows of real runs.
    if (outcome == Trials.Outcome.COMPLETE && context.profile() == null) {
      group[member] = known.finish(outer, start);
      trials.countReads();
    }
    return outcome == Trials.Outcome.WANTS_READS;
  }

  private boolean collect(Operator copy) {
    try (copy) {
      copy.open();
      for (Batch found = copy.next(rightRowsWanted());
          found != null;
          found = copy.next(rightRowsWanted())) {
        if (!known.add(needed(found))) {
          return false;
        }
        if (!plan.kind().outputsBothSides()) {
          break;
        }
      }
      return true;
    }
  }

  private Batch needed(Batch found) {
    return plan.kind().outputsBothSides() ? found : found.part(0, 1);
  }

  private void adapt(boolean paid) {
    if (paid) {
      groupRows = Math.min(4 * groupRows, Batch.CAPACITY);
    } else if (groupRows > FIRST_GROUP_ROWS) {
      groupRows /= 4;
    } else {
      pauseRows = Math.min(4 * pauseRows, Integer.MAX_VALUE);
      pausedRows = pauseRows;
    }
  }

  private void join(int index, BatchBuilder builder) {
    outer.moveTo(rows, index);
    int leftRow = rows.row(index);
    Result result = group[index - groupStart];
    result = result == null ? known.find(outer) : result;
    if (result != null) {
      finish(leftRow, repeat(result, leftRow, builder), builder);
      return;
    }
    Run started = new Run(leftRow);
    run = started;
    right.open();
    advance(started, builder);
  }

  private void finish(int leftRow, boolean matched, BatchBuilder builder) {
    if (plan.kind() == JoinKind.LEFT && !matched) {
      builder.append(shown, leftRow, noRight, -1);
    } else if (!plan.kind().outputsBothSides() && matched == (plan.kind() == JoinKind.SEMI)) {
      builder.append(shown, leftRow);
    }
  }

  private boolean repeat(Result result, int leftRow, BatchBuilder builder) {
    for (int row = result.start(); row < result.end() && plan.kind().outputsBothSides(); row++) {
      builder.append(shown, leftRow, known.columns(), row);
    }
    return result.start() < result.end();
  }

  /// Joins only one batch of the right plan, because a left row may have more matches than fit in
  /// memory.
  private void advance(Run current, BatchBuilder builder) {
    Batch found = right.next(rightRowsWanted());
    current.keeps &= outer.volatileCalls() == current.volatileCalls;
    if (found != null) {
      current.matched = true;
      current.keeps = current.keeps && known.add(needed(found));
      if (plan.kind().outputsBothSides()) {
        for (int i = 0; i < found.size(); i++) {
          builder.append(shown, current.leftRow, found.columns(), found.row(i));
        }
        return;
      }
    }
    endRun();
    if (current.keeps) {
      var _ = known.finish(outer, current.start);
    }
    finish(current.leftRow, current.matched, builder);
  }

  /// Trials and real runs must use the same value, so that a run finds the pages that were fetched
  /// for it.
  private int rightRowsWanted() {
    return plan.kind().outputsBothSides() ? rightRows : 1;
  }

  private void endRun() {
    if (run != null) {
      run = null;
      right.close();
    }
  }

  private void forget() {
    rows = new Batch(0);
    shown = rows.columns();
    next = 0;
    groupEnd = 0;
    known.clear();
  }

  @Override
  public void close() {
    endRun();
    left.close();
    forget();
    if (reads != null && !(context.data().reads() instanceof BatchedReads)) {
      reads.clear();
    }
  }

  private final class Run {
    final int leftRow;
    final int start = known.size();
    final long volatileCalls = outer.volatileCalls();

    /// Whether the result is cached for later rows. A left input of a single row without columns
    /// has no later rows.
    boolean keeps = rows.columnCount() > 0 || rows.size() > 1;

    boolean matched;

    Run(int leftRow) {
      this.leftRow = leftRow;
    }
  }
}
